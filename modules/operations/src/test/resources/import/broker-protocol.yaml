# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from broker-protocol. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: shop}
spec:
  # The cluster gets a new id, because two clusters must not share the id kq3Zb1T1QTmLxbkqVwGYcw
  # (KK2111).
  version: 4.1.1
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    broker: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The Kafka settings are incomplete, because the manifests do not contain Secret broker-login (the
  # variable KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG). Add it to the manifests
  # and run init again, or write the settings under config. To export objects, use kubectl get -o
  # yaml or kubectl kustomize.
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: StatefulSet broker, Service broker.
# Fields that were not imported from StatefulSet broker: containers[kafka].command.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters,
# listener.name.sasl_plaintext.plain.sasl.jaas.config, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles, sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol,
# security.inter.broker.protocol.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The Kafka settings are incomplete, because the manifests do not contain Secret broker-login (the variable KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG). Add it to the manifests and run init again, or write the settings under config. To export objects, use kubectl get -o yaml or kubectl kustomize.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The listener SASL_PLAINTEXT was internal (port 9093, SASL_PLAINTEXT, PLAIN) and is now removed.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id kq3Zb1T1QTmLxbkqVwGYcw (KK2111).
#>   - Fields that were not imported from StatefulSet broker: containers[kafka].command.
