# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-tokens: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop, namespace: shop}
spec:
  version: 4.1.1
  oauth:
    issuer: https://sso.example.org/realms/shop
    audience: kafka
    usernameClaim: preferred_username
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    dual: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The clients of plain used SASL_PLAINTEXT with SCRAM-SHA-512; here they need SASL_SSL with
  # SCRAM-SHA-512 or OAUTHBEARER.
  # The clients of tls used SSL with a certificate; here they need SASL_SSL with SCRAM-SHA-512 or
  # OAUTHBEARER.
  # The new cluster has no Service for shop-kafka-bootstrap:9092, shop-kafka-bootstrap:9093,
  # shop-kafka-bootstrap:9097. Point clients to shop-bootstrap:9092 or shop-bootstrap:9093 or
  # shop-bootstrap:9097.
  listeners:
    PLAIN: {port: 9092, for: clients}
    TLS: {port: 9093, for: clients}
    SSO: {port: 9097, for: clients}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: shop-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: Kafka shop, KafkaNodePool dual.
# Not carried over from Kafka shop:
# kafka.listeners[sso].authentication.maxSecondsWithoutReauthentication.
