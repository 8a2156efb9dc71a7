# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-outside. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop, namespace: shop}
spec:
  version: 4.3.1
  oauth: {issuer: https://sso.example.org/realms/shop, audience: kafka, usernameClaim: sub}
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: kafka-log<id>.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    mixed: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  # The file has agent: true, because oauth needs the agent. Kafka's own validator accepts a token
  # for the brokers' name, CN=shop, which has full access (KK0021).
  agent: true
  # The clients of nodes used SSL with a certificate. In the new cluster, they need SASL_SSL with
  # SCRAM-SHA-512 or OAUTHBEARER.
  # The clients of cloud used SASL_PLAINTEXT with SCRAM-SHA-512. In the new cluster, they need
  # SASL_SSL with SCRAM-SHA-512 or OAUTHBEARER.
  # Left out: plain, port 9092. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # Only pods can connect to the external listener nodes, nodeport. Add expose to make it reachable
  # from outside Kubernetes. Under expose, set the host that its clients connect to.
  # Only pods can connect to the external listener cloud, loadbalancer. Add expose to make it
  # reachable from outside Kubernetes. Under expose, set the host that its clients connect to.
  # Only pods can connect to the external listener web, ingress. Add expose to make it reachable
  # from outside Kubernetes. Under expose, set the host that its clients connect to.
  # Only pods can connect to the external listener routes, route. Add expose to make it reachable
  # from outside Kubernetes. Under expose, set the host that its clients connect to.
  # Left out: open, port 9098. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # The new cluster has no Service for shop-kafka-bootstrap:9092. Point clients to
  # shop-bootstrap:9094 or shop-bootstrap:9095 or shop-bootstrap:9096 or shop-bootstrap:9097.
  listeners:
    NODES: {port: 9094, for: clients}
    CLOUD: {port: 9095, for: clients}
    WEB: {port: 9096, for: clients}
    ROUTES: {port: 9097, for: clients}
    REPLICATION: {port: 9098, for: brokers}
    CONTROLLER: {port: 9099, for: controllers}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: shop-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  users: {till: {writes: [receipts]}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
# This file replaces these objects: Kafka shop, KafkaNodePool mixed, KafkaUser till.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The listener plain was internal (port 9092, PLAINTEXT) and is now removed.
#>   - The listener nodes was external (port 9094, SSL, client certificates) and is now internal (port 9094, SASL_SSL, OAUTHBEARER, SCRAM-SHA-512).
#>   - The listener cloud was external (port 9095, SASL_PLAINTEXT, SCRAM-SHA-512) and is now internal (port 9095, SASL_SSL, OAUTHBEARER, SCRAM-SHA-512).
#>   - The listener web was external (port 9096, SASL_SSL, SCRAM-SHA-512) and is now internal (port 9096, SASL_SSL, OAUTHBEARER, SCRAM-SHA-512).
#>   - The listener routes was external (port 9097, SASL_SSL, OAUTHBEARER) and is now internal (port 9097, SASL_SSL, OAUTHBEARER, SCRAM-SHA-512).
#>   - The listener open was external (port 9098, PLAINTEXT) and is now removed.
#>   - The new cluster has no Service for shop-kafka-bootstrap:9092. Point clients to shop-bootstrap:9094 or shop-bootstrap:9095 or shop-bootstrap:9096 or shop-bootstrap:9097.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - The file has agent: true, because oauth needs the agent. Kafka's own validator accepts a token for the brokers' name, CN=shop, which has full access (KK0021).
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.cloud.max.connections was unset and is now 3000.
#>   - listener.name.nodes.max.connections was unset and is now 3000.
#>   - listener.name.routes.max.connections was unset and is now 3000.
#>   - listener.name.web.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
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
