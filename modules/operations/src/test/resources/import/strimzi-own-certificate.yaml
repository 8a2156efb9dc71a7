# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-own-certificate: a new cluster, with empty disks. Beside the old one it needs
# another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop, namespace: shop}
spec:
  version: 4.3.1
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    mixed: {replicas: 1, storage: {size: 20Gi}}
  # The new cluster has no Service for shop-kafka-bootstrap:9093. Point clients to
  # shop-bootstrap:9093.
  listeners:
    TLS: {port: 9093, for: clients}
    PHONES:
      port: 9097
      for: clients
      tls: {secret: wildcard}
      expose: {type: NodePort, host: kafka.example.com, port: 31100}
    TILLS:
      port: 9095
      for: clients
      expose: {type: NodePort, host: kafka.example.com, port: 31110}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: shop-tls}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: Kafka shop, KafkaNodePool mixed.
# Not carried over from Kafka shop: kafka.listeners[tills].configuration.brokerCertChainAndKey.
