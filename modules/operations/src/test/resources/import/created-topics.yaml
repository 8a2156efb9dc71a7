# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from created-topics. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: shop}
# Could not evaluate how the image wurstmeister/kafka starts Kafka
# (created-topics/deployment.yaml:11:16, KK1015). Compare it with this file manually.
spec:
  # The image wurstmeister/kafka:2.13-2.8.1 was replaced, because it is not apache/kafka or
  # confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one
  # (KK0005).
  version: 3.9.2
  # The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its brokers are also
  # controllers (KK3019).
  nodePools:
    broker:
      replicas: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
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
  # The manifests do not show how clients authenticated, so every client has full access in the new
  # cluster. To restrict access, add the fields tls, authentication and users.
# This file replaces these objects: Deployment broker.
# Fields that were not imported from Deployment broker: containers[kafka].lifecycle.
# These settings were not imported, because the plugin generates their values: advertised.listeners.
