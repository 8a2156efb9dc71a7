# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from created-topics. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: shop}
# Could not evaluate how the image wurstmeister/kafka starts Kafka
# (created-topics/deployment.yaml:11:16, KK1015). Compare it with kafka.yaml manually.
spec:
  # The image wurstmeister/kafka:2.13-2.8.1 was replaced, because it is not apache/kafka or
  # confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one
  # (KK0005).
  version: 3.9.2
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its brokers are also
  # controllers (KK3019).
  # The number of known KRaft controllers was unknown and is now 1.
  # The storage of the brokers was ephemeral or unknown and is now 10Gi.
  # The StorageClass of the brokers was not in use or unknown and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  nodePools:
    broker:
      replicas: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: broker-tls}
  # The manifests do not show how clients authenticated, so the new cluster requires authentication.
  # If the old cluster was open to all clients, remove tls and authentication.
  # Without authentication, every client would gain full access. Clients therefore connect as one of
  # the users, by SASL_SSL with SCRAM-SHA-512.
  authentication: scram-sha-512
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: zookeeper.connect: zookeeper:2181 (KK3010: zookeeper.connect is for clusters with
    # ZooKeeper and has no effect in a KRaft cluster)
    # default.replication.factor was unknown and is now 1.
    # min.insync.replicas was unknown and is now 1.
  topics:
    invoices: {partitions: 4, config: {retention.ms: 86400000}}
    placed: {partitions: 6, replicationFactor: 1}
    stock: {partitions: 1, replicationFactor: 1, config: {cleanup.policy: compact}}
    audit: {replicationFactor: 1}
# Topics with a count in KAFKA_CREATE_TOPICS that is not a number: audit.
# This file replaces these objects: Deployment broker.
# Fields that were not imported from Deployment broker: containers[kafka].lifecycle.
# These settings were not imported, because the plugin generates their values: advertised.listeners.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests do not show how clients authenticated, so the new cluster requires authentication. If the old cluster was open to all clients, remove tls and authentication.
#>   - Could not evaluate how the image wurstmeister/kafka starts Kafka (created-topics/deployment.yaml:11:16, KK1015). Compare it with kafka.yaml manually.
#>   - Topics with a count in KAFKA_CREATE_TOPICS that is not a number: audit.
#> Clients must change:
#>   - Topics whose partitions was unknown and is now 1: audit.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#> Other differences:
#>   - Topics whose replicationFactor was unknown and is now 1: invoices.
#>   - auto.create.topics.enable was unknown and is now true.
#>   - connection.failed.authentication.delay.ms was unknown and is now 1000.
#>   - connections.max.reauth.ms was unknown and is now 600000.
#>   - create.topics was set and is now unset.
#>   - default.replication.factor was unknown and is now 1.
#>   - initial.broker.registration.timeout.ms was unknown and is now 600000.
#>   - listener.name.client_tls.max.connections was unknown and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was unknown and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unknown and is now 53477376.
#>   - log.flush.interval.messages was unknown and is now 1.
#>   - log.retention.bytes was unknown and is now -1.
#>   - log.segment.bytes was unknown and is now 134217728.
#>   - log.segment.delete.delay.ms was unknown and is now 10000.
#>   - max.connections.per.ip was unknown and is now 900.
#>   - min.insync.replicas was unknown and is now 1.
#>   - num.partitions was unknown and is now 1.
#>   - offsets.topic.replication.factor was unknown and is now 1.
#>   - transaction.state.log.min.isr was unknown and is now 1.
#>   - transaction.state.log.replication.factor was unknown and is now 1.
#>   - zookeeper.connect was zookeeper:2181 and is now unset (KK3010).
#>   - The Kafka version was unknown and is now 3.9.2.
#>   - The number of known KRaft controllers was unknown and is now 1.
#>   - The storage of the brokers was ephemeral or unknown and is now 10Gi.
#>   - The StorageClass of the brokers was not in use or unknown and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The new listener CLIENT_TLS is internal (port 9095, SASL_SSL, SCRAM-SHA-512).
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image wurstmeister/kafka:2.13-2.8.1 was replaced, because it is not apache/kafka or confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one (KK0005).
#>   - Fields that were not imported from Deployment broker: containers[kafka].lifecycle.
