# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from chart-passwords. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The Service bus is now headless, and clusterIP cannot be changed in place. Delete the old Service
# before you apply the bundle, or rename the cluster.
metadata: {name: bus, namespace: bus}
spec:
  # The image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r12 was replaced, because it gets no
  # more updates (KK4013).
  version: 3.9.0
  clusterId: Zt3xUq8mTPe0Yw2Vd7hJbA
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  bootstrap: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    controller: {replicas: 3, runAsUser: 1001, storage: {size: 8Gi, logDir: data}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN. In the new cluster, they need SASL_SSL
  # with SCRAM-SHA-512.
  # The new cluster has no Service for bus-nodes:9092, bus-nodes:9094. Point clients to
  # bus-bootstrap:9092.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: bus-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  users: {till: {superUser: true}, ledger: {superUser: true}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    log.retention.hours: 336
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  # The file states no guarantees, because the topics on the old disks were created with other
  # replication settings.
# This file replaces these objects: StatefulSet bus-controller, Service bus-nodes, Service bus,
# ConfigMap bus-options.
# Fields that were not imported from StatefulSet bus-controller: securityContext,
# initContainers[fill], containers[kafka].securityContext, volumes[config].
# Fields that were not imported from ConfigMap bus-options: data.fill.sh.
# Environment variables that were not imported: KAFKA_INTER_BROKER_USER.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.name.client.plain.sasl.jaas.config, listener.name.controller.plain.sasl.jaas.config,
# listener.name.internal.plain.sasl.jaas.config, listener.security.protocol.map, listeners, log.dir,
# node.id, process.roles, sasl.enabled.mechanisms, sasl.mechanism.controller.protocol,
# sasl.mechanism.inter.broker.protocol.

#> Clients must change:
#>   - The listener CLIENT was internal (port 9092, SASL_PLAINTEXT, PLAIN) and is now internal (port 9092, SASL_SSL, SCRAM-SHA-512).
#>   - The Service bus is now headless, and clusterIP cannot be changed in place. Delete the old Service before you apply the bundle, or rename the cluster.
#>   - The new cluster has no Service for bus-nodes:9092, bus-nodes:9094. Point clients to bus-bootstrap:9092.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 41943040.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The listener INTERNAL was internal (port 9094, SASL_PLAINTEXT, PLAIN) and is now removed.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r12 was replaced, because it gets no more updates (KK4013).
#>   - Fields that were not imported from StatefulSet bus-controller: securityContext, initContainers[fill], containers[kafka].securityContext, volumes[config].
#>   - Fields that were not imported from ConfigMap bus-options: data.fill.sh.
#>   - Environment variables that were not imported: KAFKA_INTER_BROKER_USER.
