# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-permissions: it reuses the disks of that cluster; follow
# docs/taking-over-disks.md. For a new cluster leave out clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.0.0
  metadataVersion: 3.9-IV0
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  bootstrap: false
  nodePools:
    dual:
      replicas: 3
      firstNodeId: 4
      runAsUser: 1001
      storage: {size: 20Gi, logDir: kafka-log<id>}
  restarter: true
  # Brokers have new names below kafka.shop.lan: DNS and certificates need them (kafka.shop.lan,
  # four.shop.lan, six.shop.lan).
  # The clients of web used SASL_SSL with OAUTHBEARER; here they need SASL_SSL with SCRAM-SHA-512.
  # Left out: plain, port 9092. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # The new cluster has no Service for bus-kafka-bootstrap:9092, bus-kafka-bootstrap:9093. Point
  # clients to bus-bootstrap:9093.
  listeners:
    TLS: {port: 9093, for: clients}
    EXTERNAL: {port: 9097, for: clients, expose: {type: NodePort, host: 192.168.49.2, port: 30010}}
    WEB: {port: 9095, for: clients, expose: {type: Traefik, host: kafka.shop.lan}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: bus-tls}
  # Tokens are not carried over: the manifests do not say where the provider publishes its keys. To
  # accept them, write oauth: {issuer: <iss claim>, audience: <aud claim>}.
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users:
    analyst:
      reads: ["*"]
      acls:
        - {type: deny, operations: [read], resource: topic, name: hr-salaries}
        - {operations: [read], resource: group, name: analyst, host: 10.20.0.7}
      groups: []
    meter: {writes: [events], reads: [events]}
    gateway: {writes: [events]}
  topics:
    hr-salaries: {}
    # Left out: message.format.version: 3.0 (KK3103: message.format.version was removed in Kafka
    # 4.0.0)
    Audit_Log: {}
# Replaced by this file: Kafka bus, KafkaNodePool dual, KafkaUser analyst, KafkaUser meter,
# KafkaUser gateway, KafkaTopic hr-salaries, KafkaTopic audit-log.
# Not carried over from Kafka bus: kafka.listeners[web].authentication,
# kafka.listeners[web].configuration.class, kafka.rack.
# Not carried over from KafkaNodePool dual: storage.deleteClaim.
# Not carried over from KafkaUser gateway: authentication.
