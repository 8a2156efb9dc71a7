package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Set;

/** Classifies well-known programs by name. */
final class ProgramClassifier {

  private static final Set<String> SIDE_EFFECT_PROGRAMS = Set.of("""
      mkdir cp mv rm chmod chown chgrp ln touch install sleep sync kafka-storage kafka-storage.sh \
      sed setfacl rmdir tar mount \
      """.split(" "));

  private static final Set<String> SERVERS = Set.of("""
      kafka-server-start kafka-server-start.sh zookeeper-server-start zookeeper-server-start.sh \
      connect-distributed connect-distributed.sh connect-standalone.sh start-kafka.sh kafka_run.sh \
      docker-entrypoint.sh entrypoint.sh \
      """.split(" "));

  private static final Set<String> ENTRY_POINTS = Set.of(
      "/etc/confluent/docker/run",
      "/etc/confluent/docker/launch",
      "/etc/kafka/docker/run",
      "/etc/kafka/docker/launch",
      "/__cacert_entrypoint.sh",
      "/opt/bitnami/scripts/kafka/run.sh");

  private static final List<String> NON_MODIFYING_PROGRAMS = List.of("""
      kafka zookeeper connect java openssl keytool curl nc wget cub diff cmp test logger chmod chown \
      chgrp setfacl mkdir touch sleep sync \
      """.split(" "));

  private ProgramClassifier() {}

  /** Returns the base name of a program path. */
  static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns whether a program is run for its side effect, so that scripts expect it to succeed. */
  static boolean isRunForSideEffect(String name) {
    return SIDE_EFFECT_PROGRAMS.contains(name);
  }

  /** Returns whether a program prints nothing. */
  static boolean isSilent(String name) {
    return isRunForSideEffect(name) && !name.startsWith("kafka-storage") && !name.equals("tar");
  }

  /** Returns whether a program is known not to modify the files passed to it. */
  static boolean neverModifiesFiles(String name) {
    return NON_MODIFYING_PROGRAMS.stream().anyMatch(name::startsWith);
  }

  /**
   * Returns whether a program is a long-running server, such as Kafka's start script or the
   * entrypoint of a known image.
   */
  static boolean isLongRunningServer(String name, List<ShellField> words) {
    if (isStartScript(words.get(0).raw())) {
      return true;
    }
    boolean runsClass = name.equals("java") || name.startsWith("kafka-run-class");
    return runsClass && words.stream().anyMatch(word -> word.raw().equals("kafka.Kafka"));
  }

  /** Returns whether a path is a server's start script or the entrypoint of a known image. */
  static boolean isStartScript(String path) {
    return SERVERS.contains(baseName(path)) || ENTRY_POINTS.contains(path);
  }
}
