# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from secured. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: shop}
spec:
  version: 4.3.1
  image: {repository: harbor.lan/hub/apache/kafka}
  nodePools:
    kafka:
      replicas: 1
      storage: {size: 20Gi}
      resources: {requests: {memory: 6Gi}, limits: {memory: 6Gi}}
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
  # NetworkPolicy clients was not imported, so clients in every namespace can connect. Restrict them
  # with networkPolicy.clients.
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
