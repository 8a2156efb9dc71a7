package io.github.kafkak3s.compiler;

/** The parts of a committed bundle that are upgraded although kafka.yaml has not changed. */
public enum UpgradeScope {
  /** Reproduces the committed files, as {@code check} does. */
  NONE,

  /** The guard against formatting an empty disk, which every {@code generate} adds. */
  FORMAT_GUARD,

  /** Also the programs and the admission policy, which restart no Kafka pod. */
  PROGRAMS,

  /** Also the defaults version, which restarts all Kafka pods. */
  PROGRAMS_AND_PODS
}
