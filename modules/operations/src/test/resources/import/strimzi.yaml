# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: my-cluster, namespace: kafka}
spec:
  version: 4.0.0
  metadataVersion: 4.0-IV3
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    dual-role: {replicas: 3, storage: {size: 100Gi}}
  restarter: true
  # The new cluster has no Service for my-cluster-kafka-bootstrap:9092,
  # my-cluster-kafka-bootstrap:9093. Point clients to my-cluster-bootstrap:9093 or
  # my-cluster-bootstrap:9092.
  listeners: {PLAIN: {port: 9092, for: clients, tls: false}, TLS: {port: 9093, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: my-cluster-tls}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  topics:
    orders: {partitions: 12, replicationFactor: 3, config: {retention.ms: 7200000}}
# Replaced by this file: Kafka my-cluster, KafkaNodePool dual-role, KafkaTopic orders.
# Not in here: NetworkPolicy clients-of-kafka, Service kafka-outside.
