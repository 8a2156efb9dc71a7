package io.github.kafkak3s.operations.status.model;

/**
 * A subject that {@code status} could not read, so that it may have a problem that is not reported.
 */
public enum Unchecked {
  OBJECTS("some objects in the namespace"),
  NODES("Kubernetes nodes and volumes"),
  CERTIFICATES("certificates"),
  QUORUM("the quorum"),
  PARTITIONS("partitions"),
  BROKERS("broker settings and disks"),
  LOGS("logs"),
  USAGE("heap and connections"),
  NETWORK("the pod network"),
  CLIENTS("clients in other namespaces"),
  BACKUPS("backups"),
  TOPICS("topics"),
  USERS("users"),
  PROVISIONER_REPORT("the topic provisioner's report");

  private final String description;

  Unchecked(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
