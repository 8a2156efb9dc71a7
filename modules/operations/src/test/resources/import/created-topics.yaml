# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of created-topics: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: shop}
# Could not be evaluated, please compare: how the image wurstmeister/kafka starts Kafka,
# created-topics/deployment.yaml:11:16 (KK1015).
spec:
  # Instead of the image wurstmeister/kafka:2.13-2.8.1: it is not apache/kafka or
  # confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one
  # (KK0005).
  version: 3.9.2
  # The manifests run Kafka with ZooKeeper; here the nodes are controllers as well (KK3019).
  nodePools:
    broker:
      replicas: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    # Left out: zookeeper.connect: zookeeper:2181 (KK3010: zookeeper.connect is for clusters with
    # ZooKeeper and has no effect in a KRaft cluster)
  topics:
    invoices: {partitions: 4, config: {retention.ms: 86400000}}
    placed: {partitions: 6, replicationFactor: 1}
    stock: {partitions: 1, replicationFactor: 1, config: {cleanup.policy: compact}}
    audit:
      replicationFactor: 1
      # Left out: partitions: many (KK0003: spec.topics.audit.partitions must be an integer from 1
      # to 10000, but it is "many")
  # It is unknown how clients authenticated: here every client may do everything. To prevent it,
  # write tls, authentication and users.
# Replaced by this file: Deployment broker.
# Not carried over from Deployment broker: containers[kafka].lifecycle.
# Settings replaced with generated values: advertised.listeners.
