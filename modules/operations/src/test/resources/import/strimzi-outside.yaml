# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-outside: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop, namespace: shop}
spec:
  version: 4.3.1
  oauth: {issuer: https://sso.example.org/realms/shop, audience: kafka, usernameClaim: sub}
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    mixed: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The clients of nodes used SSL with a certificate; here they need SASL_SSL with SCRAM-SHA-512 or
  # OAUTHBEARER.
  # The clients of cloud used SASL_PLAINTEXT with SCRAM-SHA-512; here they need SASL_SSL with
  # SCRAM-SHA-512 or OAUTHBEARER.
  # Left out: plain, port 9092. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # Only pods can connect to the external listener nodes, nodeport. Add expose, with the host that
  # its clients connect to.
  # Only pods can connect to the external listener cloud, loadbalancer. Add expose, with the host
  # that its clients connect to.
  # Only pods can connect to the external listener web, ingress. Add expose, with the host that its
  # clients connect to.
  # Only pods can connect to the external listener routes, route. Add expose, with the host that its
  # clients connect to.
  # Left out: open, port 9098. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # The new cluster has no Service for shop-kafka-bootstrap:9092. Point clients to
  # shop-bootstrap:9094 or shop-bootstrap:9095 or shop-bootstrap:9096 or shop-bootstrap:9097.
  listeners:
    NODES: {port: 9094, for: clients}
    CLOUD: {port: 9095, for: clients}
    WEB: {port: 9096, for: clients}
    ROUTES: {port: 9097, for: clients}
    REPLICATION: {port: 9098, for: brokers}
    CONTROLLER: {port: 9099, for: controllers}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: shop-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users: {till: {writes: [receipts]}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: Kafka shop, KafkaNodePool mixed, KafkaUser till.
