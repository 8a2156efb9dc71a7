# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of chart-passwords: it reuses the disks of that cluster; follow docs/taking-over-disks.md.
# For a new cluster leave out clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  # Instead of the image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r12: it gets no more updates
  # (KK4013).
  version: 3.9.0
  clusterId: Zt3xUq8mTPe0Yw2Vd7hJbA
  bootstrap: false
  nodePools:
    controller: {replicas: 3, runAsUser: 1001, storage: {size: 8Gi, logDir: data}}
  restarter: true
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN; here they need SASL_SSL with
  # SCRAM-SHA-512.
  # The new cluster has no Service for bus-nodes:9092, bus-nodes:9094. Point clients to
  # bus-bootstrap:9092.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: bus-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users: {till: {superUser: true}, ledger: {superUser: true}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    log.retention.hours: 336
# Replaced by this file: StatefulSet bus-controller, Service bus-nodes, Service bus, ConfigMap
# bus-options.
# Not carried over from StatefulSet bus-controller: securityContext, initContainers[fill],
# containers[kafka].securityContext, volumes[config].
# Not carried over from ConfigMap bus-options: data.fill.sh.
# Variables that are not carried over: KAFKA_INTER_BROKER_USER.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.name.client.plain.sasl.jaas.config,
# listener.name.controller.plain.sasl.jaas.config, listener.name.internal.plain.sasl.jaas.config,
# listener.security.protocol.map, listeners, log.dir, node.id, process.roles,
# sasl.enabled.mechanisms, sasl.mechanism.controller.protocol, sasl.mechanism.inter.broker.protocol.
