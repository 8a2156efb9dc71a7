# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from users. This file describes a new cluster with empty disks. To run it next to the old
# cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: hub, namespace: calls}
spec:
  # The cluster gets a new id, because two clusters must not share the id q3mBf0RzTkSVh7nXw2LdYA
  # (KK2111).
  version: 4.1.1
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
    hub:
      replicas: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The clients of CLIENT used SASL_PLAINTEXT with SCRAM-SHA-512. In the new cluster, they need
  # SASL_SSL with SCRAM-SHA-512.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: hub-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  # Some ACLs have values that are not in the manifests. Such allow rules were left out, and such
  # deny rules were widened.
  # The old cluster may have more users. List them with kafka-configs.sh --describe --entity-type
  # users, and write them under users.
  # The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them under
  # users.
  users:
    shop:
      writes: [orders]
      transactions: [shop]
      acls: [{operations: [create], resource: topic, name: orders}]
    billing:
      reads: [orders]
      acls: [{type: deny, operations: [delete], resource: topic, name: "*"}]
    audit:
      reads: [pay.*]
      groups: []
      acls:
        - {operations: [describe-configs], resource: topic, name: pay.*}
        - {type: deny, operations: [all], resource: topic, name: pay.salaries, host: 10.0.0.7}
        - {type: deny, operations: [all], resource: topic, name: pay.salaries, host: 10.0.0.8}
    root: {superUser: true}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: broker.rack (its value is computed when the pod starts)
  topics: {orders: {partitions: 6}}
# This file replaces these objects: StatefulSet hub.
# Objects that were not imported: ConfigMap setup, Job setup, StatefulSet events in scram, ConfigMap
# broker in scram, Secret login in file, StatefulSet events in file, Pod kafka in script,
# StatefulSet events in bitnami.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# authorizer.class.name, controller.listener.names, controller.quorum.voters,
# inter.broker.listener.name, listener.security.protocol.map, listeners, node.id, process.roles,
# sasl.enabled.mechanisms, super.users.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - Some ACLs have values that are not in the manifests. Such allow rules were left out, and such deny rules were widened.
#>   - The old cluster may have more users. List them with kafka-configs.sh --describe --entity-type users, and write them under users.
#>   - The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them under users.
#> Clients must change:
#>   - The listener CLIENT was internal (port 9092, SASL_PLAINTEXT, SCRAM-SHA-512) and is now internal (port 9092, SASL_SSL, SCRAM-SHA-512).
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 53477376.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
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
#>   - The cluster gets a new id, because two clusters must not share the id q3mBf0RzTkSVh7nXw2LdYA (KK2111).
