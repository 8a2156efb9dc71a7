# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from secured. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: shop}
spec:
  version: 4.3.1
  image: {repository: harbor.lan/hub/apache/kafka}
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 6Gi.
  # The memory limit of the brokers was not set and is now 6Gi.
  nodePools:
    kafka:
      replicas: 1
      storage: {size: 20Gi}
      resources: {requests: {memory: 6Gi}, limits: {memory: 6Gi}}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The clients of CLIENT used SASL_SSL with PLAIN. In the new cluster, they need SASL_SSL with
  # SCRAM-SHA-512.
  # The clients of OUTSIDE used SASL_SSL with PLAIN. In the new cluster, they need SASL_SSL with
  # SCRAM-SHA-512.
  # The new cluster has no Service for kafka-outside:9094. Point clients to kafka-bootstrap:9092.
  listeners:
    CLIENT: {port: 9092, for: clients}
    OUTSIDE: {port: 9097, for: clients, expose: {type: NodePort, host: kafka.lan, port: 31000}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: kafka-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  # networkPolicy.clients has only the pods that every old listener admitted by namespace name and
  # pod labels. Add any other clients, or they cannot connect.
  networkPolicy: {clients: [{namespace: shop, podLabels: {kafka-client: "true"}}]}
  users: {a: {superUser: true}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    num.partitions: 4
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: metrics.plugin.password (from a Secret)
    # Left out: metrics.plugin.place (from a Secret)
# This file replaces these objects: StatefulSet kafka, Service kafka, Service kafka-outside,
# NetworkPolicy clients.
# Fields that were not imported from StatefulSet kafka: containers[exporter],
# containers[kafka].command, volumes[config].
# Fields that were not imported from NetworkPolicy clients: ingress.
# Environment variables that were not imported: KAFKA_OPTS.
# Objects that were not imported: Secret kafka-config.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.name.client.plain.sasl.jaas.config, listener.security.protocol.map, listeners, log.dirs,
# node.id, process.roles, sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol,
# ssl.key.password, ssl.keystore.location, ssl.keystore.password.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The listener CLIENT was internal (port 9092, SASL_SSL, PLAIN) and is now internal (port 9092, SASL_SSL, SCRAM-SHA-512).
#>   - The listener OUTSIDE was external (port 9094, SASL_SSL, PLAIN) and is now external (port 9097, SASL_SSL, SCRAM-SHA-512).
#>   - The new cluster has no Service for kafka-outside:9094. Point clients to kafka-bootstrap:9092.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#>   - networkPolicy.clients has only the pods that every old listener admitted by namespace name and pod labels. Add any other clients, or they cannot connect.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 18000.
#>   - listener.name.outside.max.connections was unset and is now 10800.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 5400.
#>   - metrics.plugin.password was set and is now unset.
#>   - metrics.plugin.place was set and is now unset.
#>   - offsets.topic.replication.factor was 3 and is now 1.
#>   - share.coordinator.state.topic.min.isr was 2 and is now 1.
#>   - share.coordinator.state.topic.replication.factor was 3 and is now 1.
#>   - transaction.state.log.min.isr was 2 and is now 1.
#>   - transaction.state.log.replication.factor was 3 and is now 1.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 6Gi.
#>   - The memory limit of the brokers was not set and is now 6Gi.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from StatefulSet kafka: containers[exporter], containers[kafka].command, volumes[config].
#>   - Fields that were not imported from NetworkPolicy clients: ingress.
#>   - Environment variables that were not imported: KAFKA_OPTS.
