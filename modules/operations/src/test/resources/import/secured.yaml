# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of secured: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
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
  # The clients of CLIENT used SASL_SSL with PLAIN; here they need SASL_SSL with SCRAM-SHA-512.
  # The clients of OUTSIDE used SASL_SSL with PLAIN; here they need SASL_SSL with SCRAM-SHA-512.
  # The new cluster has no Service for kafka-outside:9094. Point clients to kafka-bootstrap:9092.
  listeners:
    CLIENT: {port: 9092, for: clients}
    OUTSIDE: {port: 9097, for: clients, expose: {type: NodePort, host: kafka.lan, port: 31000}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: kafka-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users: {a: {superUser: true}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    num.partitions: 4
    # Left out: metrics.plugin.password (from a Secret)
    # Left out: metrics.plugin.place (from a Secret)
  # NetworkPolicy clients is not carried over: clients of every namespace can connect. Restrict them
  # with networkPolicy.clients.
# Replaced by this file: StatefulSet kafka, Service kafka, Service kafka-outside, NetworkPolicy
# clients.
# Not carried over from StatefulSet kafka: containers[exporter], containers[kafka].command,
# volumes[config].
# Not carried over from NetworkPolicy clients: ingress.
# Variables that are not carried over: KAFKA_OPTS.
# Not in here: Secret kafka-config.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.name.client.plain.sasl.jaas.config,
# listener.security.protocol.map, listeners, log.dirs, node.id, process.roles,
# sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol, ssl.key.password,
# ssl.keystore.location, ssl.keystore.password.
