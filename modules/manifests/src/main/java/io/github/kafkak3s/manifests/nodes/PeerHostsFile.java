package io.github.kafkak3s.manifests.nodes;

/**
 * The hosts file in which the agent in {@code node.jar} keeps the addresses of the other Kafka
 * nodes. The init container copies the kubelet's {@code /etc/hosts} to a scratch volume, and the
 * Kafka container mounts the copy in its place, because only root can write the original.
 */
public final class PeerHostsFile {
  /** The name of the copy in the volume that is mounted at {@code /tmp}. */
  public static final String FILE_NAME = "peer-hosts";

  public static final String MOUNT_PATH = "/etc/hosts";

  static final String WRITABLE_PATH = "/tmp/" + FILE_NAME;

  /** The command of the init container that creates the copy. */
  public static final String COPY_COMMAND = "cp " + MOUNT_PATH + " " + WRITABLE_PATH;

  /** Makes the JVM see a new address after 1 s instead of 30 s. */
  public static final String SHORT_CACHE_OPTION = "-Dsun.net.inetaddr.ttl=1";

  private PeerHostsFile() {}
}
