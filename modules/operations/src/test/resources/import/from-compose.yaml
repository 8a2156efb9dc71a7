# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from from-compose. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The Service queue is now headless, and clusterIP cannot be changed in place. Delete the old
# Service before you apply the bundle, or rename the cluster.
metadata: {name: queue, namespace: shop}
# A script creates topics whose names are not known: from-compose/broker.yaml:54:11.
spec:
  # The cluster gets a new id, because two clusters must not share the id 5L6g3nShT-eMCtK--X86sw
  # (KK2111).
  version: 4.1.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The storage of the brokers was ephemeral or unknown and is now 10Gi.
  # The StorageClass of the brokers was not in use or unknown and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  nodePools:
    queue:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The listener HOST was not imported, because it advertises localhost.
  # The new cluster has no Service for queue:9092. Point clients to queue-bootstrap:29092.
  listeners: {DOCKER: {port: 29092, for: clients}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: metric.reporters: lan.shop.Reporter (Kafka does not include this class and would not
    # start. To use the class, build your own image)
  topics:
    shop.orders: {partitions: 3, config: {retention.ms: 3600000}}
    shop.payments: {partitions: 3, config: {retention.ms: 3600000}}
    shop.returns: {partitions: 2}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: StatefulSet queue, Service queue.
# Environment variables that were not imported: KAFKA_JMX_PORT.
# Objects that were not imported: Job topics, Deployment init-kafka.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.security.protocol.map, listeners, node.id, process.roles.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - A script creates topics whose names are not known: from-compose/broker.yaml:54:11.
#> Clients must change:
#>   - The listener HOST was internal (port 9092, PLAINTEXT) and is now removed.
#>   - The Service queue is now headless, and clusterIP cannot be changed in place. Delete the old Service before you apply the bundle, or rename the cluster.
#>   - The new cluster has no Service for queue:9092. Point clients to queue-bootstrap:29092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - jmx.port was set and is now unset.
#>   - listener.name.docker.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 53477376.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - metric.reporters was lan.shop.Reporter and is now org.apache.kafka.common.metrics.JmxReporter.
#>   - offsets.topic.replication.factor was 3 and is now 1.
#>   - share.coordinator.state.topic.min.isr was 2 and is now 1.
#>   - share.coordinator.state.topic.replication.factor was 3 and is now 1.
#>   - transaction.state.log.min.isr was 2 and is now 1.
#>   - transaction.state.log.replication.factor was 3 and is now 1.
#>   - The storage of the brokers was ephemeral or unknown and is now 10Gi.
#>   - The StorageClass of the brokers was not in use or unknown and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id 5L6g3nShT-eMCtK--X86sw (KK2111).
#>   - Environment variables that were not imported: KAFKA_JMX_PORT.
