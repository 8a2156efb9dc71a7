package io.github.kafkak3s.compiler.version;

/** The parts of a bundle that have a version of their own. */
public enum Part {
  /** The Kafka pods, whose upgrade is a rolling update. */
  PODS,
  /** The defaults with which the cluster was first deployed, which are never upgraded. */
  FIRST_DEPLOYMENT,
  NODE_JAR,
  PROVISIONER,
  BACKUP,
  RESTARTER,
  ADMISSION_POLICY,
  DECLARED_VOLUMES
}
