package io.github.kafkak3s.compiler.render;

/** Mount paths inside the containers, shared by the pod template and the generated scripts. */
public final class MountPaths {
  /**
   * The mount path of the pool's ConfigMap. In the Kafka container, this path holds the pod's copy
   * of the ConfigMap instead.
   */
  public static final String CONFIG = "/etc/kafka-k3s";

  /** The directory to which the init container copies the ConfigMap. */
  static final String CONFIG_COPY = "/etc/kafka-k3s-copy";

  /** The provisioner's program files. */
  static final String PROVISIONER_JAR_DIRECTORY = "/etc/kafka-k3s-program";

  /** The user passwords, mounted only in the provisioner. */
  public static final String PASSWORDS = "/etc/kafka-k3s-passwords";

  /** The {@code LOG_DIR} that Kafka's start scripts and the JVM write to. */
  static final String LOGS = "/var/log/kafka";

  /**
   * The temporary directory, which holds the native libraries of the compression codecs and the
   * JVM's {@code hsperfdata} files.
   */
  public static final String TMP = "/tmp";

  private MountPaths() {}

  /** Returns the path of the file that holds the given key of the pool's ConfigMap. */
  public static String configFilePath(String key) {
    return CONFIG + "/" + key;
  }
}
