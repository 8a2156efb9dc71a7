# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-plaintext. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: billing, namespace: billing}
spec:
  version: 4.2.0
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    nodes: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: billing-tls}
  # No listener had authentication, so no client could connect as one of the users. In the new
  # cluster, the users connect by SASL_SSL with SCRAM-SHA-512. Passwords were not imported.
  authentication: scram-sha-512
  users: {ledger: {writes: [invoices]}, mailer: {reads: [invoices]}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  # Left out: plain, port 9092. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # Left out: tls, port 9094. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # The new cluster has no Service for billing-kafka-bootstrap:9092, billing-kafka-bootstrap:9094.
  # Point clients to billing-bootstrap:9095.
# This file replaces these objects: Kafka billing, KafkaNodePool nodes, KafkaUser ledger, KafkaUser
# mailer.
# Fields that were not imported from KafkaUser mailer: authentication.
