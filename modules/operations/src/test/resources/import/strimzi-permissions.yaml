# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-permissions. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.0.0
  metadataVersion: 3.9-IV0
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  bootstrap: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    dual:
      replicas: 3
      firstNodeId: 4
      runAsUser: 1001
      storage: {size: 20Gi, logDir: kafka-log<id>}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The brokers get new host names under kafka.shop.lan. Add those names to DNS and to the
  # certificates (kafka.shop.lan, four.shop.lan, six.shop.lan).
  # The clients of web used SASL_SSL with OAUTHBEARER. In the new cluster, they need SASL_SSL with
  # SCRAM-SHA-512.
  # Left out: plain, port 9092. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # The new cluster has no Service for bus-kafka-bootstrap:9092, bus-kafka-bootstrap:9093. Point
  # clients to bus-bootstrap:9093.
  listeners:
    TLS: {port: 9093, for: clients}
    EXTERNAL: {port: 9097, for: clients, expose: {type: NodePort, host: 192.168.49.2, port: 30010}}
    WEB: {port: 9095, for: clients, expose: {type: Traefik, host: kafka.shop.lan}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: bus-tls}
  # OAuth was not imported, because the manifests do not specify where the provider publishes its
  # keys. To accept OAuth tokens, set oauth: {issuer: <iss claim>, audience: <aud claim>}.
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  users:
    analyst:
      reads: ["*"]
      groups: []
      acls:
        - {type: deny, operations: [read], resource: topic, name: hr-salaries}
        - {operations: [read], resource: group, name: analyst, host: 10.20.0.7}
    meter: {writes: [events], reads: [events]}
    gateway: {writes: [events]}
  topics:
    hr-salaries: {}
    # Left out: message.format.version: 3.0 (KK3103: message.format.version was removed in Kafka
    # 4.0.0)
    Audit_Log: {}
  # default.replication.factor was 1 and is now 3.
  # min.insync.replicas was 1 and is now 2.
  # The file states no guarantees, because the topics on the old disks were created with other
  # replication settings.
# Users whose authentication was tls and is now scram-sha-512: gateway.
# This file replaces these objects: Kafka bus, KafkaNodePool dual, KafkaUser analyst, KafkaUser
# meter, KafkaUser gateway, KafkaTopic hr-salaries, KafkaTopic audit-log.
# Fields that were not imported from Kafka bus: kafka.listeners[web].authentication,
# kafka.listeners[web].configuration.class, kafka.rack.
# Fields that were not imported from KafkaNodePool dual: storage.deleteClaim.
# Fields that were not imported from KafkaUser gateway: authentication.

#> Clients must change:
#>   - The listener plain was internal (port 9092, PLAINTEXT) and is now removed.
#>   - The listener external was external (port 9094, SASL_SSL, SCRAM-SHA-512) and is now external (port 9097, SASL_SSL, SCRAM-SHA-512).
#>   - The listener web was external (port 9095, SASL_SSL, OAUTHBEARER) and is now external (port 9095, SASL_SSL, SCRAM-SHA-512).
#>   - The new cluster has no Service for bus-kafka-bootstrap:9092, bus-kafka-bootstrap:9093. Point clients to bus-bootstrap:9093.
#>   - The brokers get new host names under kafka.shop.lan. Add those names to DNS and to the certificates (kafka.shop.lan, four.shop.lan, six.shop.lan).
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#>   - Users whose authentication was tls and is now scram-sha-512: gateway.
#> Other differences:
#>   - Topics whose replicationFactor was 1 and is now 3: Audit_Log, hr-salaries.
#>   - Topics whose message.format.version was set and is now unset (KK3103): Audit_Log.
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.external.max.connections was unset and is now 900.
#>   - listener.name.tls.max.connections was unset and is now 3000.
#>   - listener.name.web.max.connections was unset and is now 900.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from Kafka bus: kafka.listeners[web].authentication, kafka.listeners[web].configuration.class, kafka.rack.
#>   - Fields that were not imported from KafkaNodePool dual: storage.deleteClaim.
#>   - Fields that were not imported from KafkaUser gateway: authentication.
