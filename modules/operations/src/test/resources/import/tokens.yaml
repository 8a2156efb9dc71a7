# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from tokens. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: events}
spec:
  # The cluster gets a new id, because two clusters must not share the id q3mBf0RzTkSVh7nXw2LdYA
  # (KK2111).
  version: 4.1.0
  oauth: {issuer: https://sso.example.org/realms/shop, audience: kafka, usernameClaim: sub}
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    kafka: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  # The file has agent: true, because oauth needs the agent. Kafka's own validator accepts a token
  # for the brokers' name, CN=kafka, which has full access (KK0021).
  agent: true
  listeners: {SSO: {port: 9094, for: clients}, REPLICATION: {port: 9097, for: brokers}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: kafka-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: oauth
  # The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them under
  # users.
  users: {ops: {superUser: true}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    sasl.oauthbearer.clock.skew.seconds: 10
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
# This file replaces these objects: StatefulSet kafka, ConfigMap kafka-config.
# Fields that were not imported from StatefulSet kafka: containers[kafka].command,
# containers[kafka].args, volumes[tls].
# Environment variables that were not imported: KAFKA_OPTS.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# authorizer.class.name, controller.listener.names, controller.quorum.voters,
# inter.broker.listener.name, listener.name.sso.oauthbearer.sasl.jaas.config,
# listener.name.sso.oauthbearer.sasl.server.callback.handler.class,
# listener.name.sso.sasl.enabled.mechanisms, listener.name.sso.ssl.keystore.location,
# listener.name.sso.ssl.keystore.type, listener.security.protocol.map, listeners, log.dirs, node.id,
# process.roles, sasl.oauthbearer.expected.audience, sasl.oauthbearer.jwks.endpoint.url,
# super.users.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them under users.
#> Clients must change:
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - The file has agent: true, because oauth needs the agent. Kafka's own validator accepts a token for the brokers' name, CN=kafka, which has full access (KK0021).
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.sso.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The listener INTERNAL was internal (port 9092, PLAINTEXT) and is now removed.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id q3mBf0RzTkSVh7nXw2LdYA (KK2111).
#>   - Fields that were not imported from StatefulSet kafka: containers[kafka].command, containers[kafka].args, volumes[tls].
#>   - Environment variables that were not imported: KAFKA_OPTS.
