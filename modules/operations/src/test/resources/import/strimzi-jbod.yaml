# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-jbod: it reuses the disks of that cluster; follow docs/taking-over-disks.md. For a
# new cluster leave out clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.1.0
  metadataVersion: 4.1-IV1
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  bootstrap: false
  nodePools:
    dual-role:
      replicas: 3
      firstNodeId: 3
      runAsUser: 1001
      storage: {size: 100Gi, logDir: kafka-log<id>}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for kafka-kafka-bootstrap:9092. Point clients to
  # kafka-bootstrap:9092.
# Replaced by this file: Kafka kafka, KafkaNodePool dual-role.
