# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-certificates. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.0.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: kafka-log<id>.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    dual: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The new cluster has no Service for bus-kafka-bootstrap:9093. Point clients to
  # bus-bootstrap:9093.
  listeners: {TLS: {port: 9093, for: clients}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: bus-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: mutual-tls
  users: {ops: {superUser: true}}
  config:
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
# Super users and ACLs were left out for these principals, because they match no user:
# "User:CN=root,O=Shop".
# This file replaces these objects: Kafka bus, KafkaNodePool dual, KafkaUser ops.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Missing:
#>   - Super users and ACLs were left out for these principals, because they match no user: "User:CN=root,O=Shop".
#> Clients must change:
#>   - The new cluster has no Service for bus-kafka-bootstrap:9093. Point clients to bus-bootstrap:9093.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.tls.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
