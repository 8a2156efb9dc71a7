package io.github.kafkak3s.compiler.cluster;

/** The parts of a committed bundle that are upgraded although kafka.yaml has not changed. */
public enum UpgradeScope {
  NONE,

  /** The programs and the admission policy, which restart no Kafka pod. */
  PROGRAMS,

  /** Also the defaults version, which restarts all Kafka pods. */
  PROGRAMS_AND_PODS
}
