# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-plaintext: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: billing, namespace: billing}
spec:
  version: 4.2.0
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    nodes: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: billing-tls}
  # No listener had authentication, so no client could connect as one of the users. Here they
  # connect by SASL_SSL with SCRAM-SHA-512. Passwords are not copied.
  authentication: scram-sha-512
  users: {ledger: {writes: [invoices]}, mailer: {reads: [invoices]}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # Left out: plain, port 9092. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # Left out: tls, port 9094. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # The new cluster has no Service for billing-kafka-bootstrap:9092, billing-kafka-bootstrap:9094.
  # Point clients to billing-bootstrap:9095.
# Replaced by this file: Kafka billing, KafkaNodePool nodes, KafkaUser ledger, KafkaUser mailer.
# Not carried over from KafkaUser mailer: authentication.
