# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-tokens. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop, namespace: shop}
spec:
  version: 4.1.1
  oauth:
    issuer: https://sso.example.org/realms/shop
    audience: kafka
    usernameClaim: preferred_username
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    dual: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The clients of plain used SASL_PLAINTEXT with SCRAM-SHA-512. In the new cluster, they need
  # SASL_SSL with SCRAM-SHA-512 or OAUTHBEARER.
  # The clients of tls used SSL with a certificate. In the new cluster, they need SASL_SSL with
  # SCRAM-SHA-512 or OAUTHBEARER.
  # The new cluster has no Service for shop-kafka-bootstrap:9092, shop-kafka-bootstrap:9093,
  # shop-kafka-bootstrap:9097. Point clients to shop-bootstrap:9092 or shop-bootstrap:9093 or
  # shop-bootstrap:9097.
  listeners:
    PLAIN: {port: 9092, for: clients}
    TLS: {port: 9093, for: clients}
    SSO: {port: 9097, for: clients}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: shop-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
# This file replaces these objects: Kafka shop, KafkaNodePool dual.
# Fields that were not imported from Kafka shop:
# kafka.listeners[sso].authentication.maxSecondsWithoutReauthentication.
