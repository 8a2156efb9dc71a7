# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from own-image. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: data}
# Could not evaluate the output of seq (own-image/configmap.yaml:16:5, KK1015). Compare it with
# kafka.yaml manually.
# Could not evaluate the whole content of the file /tmp/server.properties, which a script writes
# (own-image/configmap.yaml:31:5, KK1015). Compare it with kafka.yaml manually.
spec:
  # The image registry.internal/team/kafka-kraft:1.4.2 was replaced, because it is not apache/kafka
  # or confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old
  # one (KK0005).
  # The cluster gets a new id, because two clusters must not share the id bXktY2x1c3Rlci0xMjM0NQ
  # (KK2111).
  version: 3.9.2
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The number of known KRaft controllers was unknown and is now 3.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    kafka:
      replicas: 3
      # The class longhorn is not part of K3s. Unless it is installed, new PVCs stay Pending. K3s
      # comes with the class local-path.
      storage: {size: 5Gi, class: longhorn}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: kafka-tls}
  # The manifests do not show how clients authenticated, so the new cluster requires authentication.
  # If the old cluster was open to all clients, remove tls and authentication.
  # Without authentication, every client would gain full access. Clients therefore connect as one of
  # the users, by SASL_SSL with SCRAM-SHA-512.
  authentication: scram-sha-512
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # default.replication.factor was unknown and is now 3.
    # min.insync.replicas was unknown and is now 2.
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # The new cluster has no Service for kafka-svc:9092, kafka-svc:9093. Point clients to
  # kafka-bootstrap:9095.
# This file replaces these objects: StatefulSet kafka, Service kafka-svc, ConfigMap
# kafka-entrypoint.
# Fields that were not imported from StatefulSet kafka: containers[kafka].command.
# Fields that were not imported from Service kafka-svc: type, ports[kafka-port].nodePort,
# ports[controller-port].nodePort.
# Fields that were not imported from ConfigMap kafka-entrypoint: data.entrypoint.sh.
# Environment variables that were not imported: REPLICAS, SERVICE, NAMESPACE, SHARE_DIR.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests do not show how clients authenticated, so the new cluster requires authentication. If the old cluster was open to all clients, remove tls and authentication.
#>   - Could not evaluate the output of seq (own-image/configmap.yaml:16:5, KK1015). Compare it with kafka.yaml manually.
#>   - Could not evaluate the whole content of the file /tmp/server.properties, which a script writes (own-image/configmap.yaml:31:5, KK1015). Compare it with kafka.yaml manually.
#> Clients must change:
#>   - The new cluster has no Service for kafka-svc:9092, kafka-svc:9093. Point clients to kafka-bootstrap:9095.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#> Other differences:
#>   - auto.create.topics.enable was unknown and is now true.
#>   - connection.failed.authentication.delay.ms was unknown and is now 1000.
#>   - connections.max.reauth.ms was unknown and is now 600000.
#>   - default.replication.factor was unknown and is now 3.
#>   - initial.broker.registration.timeout.ms was unknown and is now 600000.
#>   - listener.name.client_tls.max.connections was unknown and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was unknown and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unknown and is now 33554432.
#>   - log.flush.interval.messages was unknown and is now 1.
#>   - log.retention.bytes was unknown and is now -1.
#>   - log.segment.bytes was unknown and is now 134217728.
#>   - log.segment.delete.delay.ms was unknown and is now 7000.
#>   - max.connections.per.ip was unknown and is now 900.
#>   - min.insync.replicas was unknown and is now 2.
#>   - num.partitions was unknown and is now 1.
#>   - offsets.topic.replication.factor was unknown and is now 3.
#>   - transaction.state.log.min.isr was unknown and is now 2.
#>   - transaction.state.log.replication.factor was unknown and is now 3.
#>   - The Kafka version was unknown and is now 3.9.2.
#>   - The number of known KRaft controllers was unknown and is now 3.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The new listener CLIENT_TLS is internal (port 9095, SASL_SSL, SCRAM-SHA-512).
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id bXktY2x1c3Rlci0xMjM0NQ (KK2111).
#>   - The image registry.internal/team/kafka-kraft:1.4.2 was replaced, because it is not apache/kafka or confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one (KK0005).
#>   - Fields that were not imported from StatefulSet kafka: containers[kafka].command.
#>   - Fields that were not imported from Service kafka-svc: type, ports[kafka-port].nodePort, ports[controller-port].nodePort.
#>   - Fields that were not imported from ConfigMap kafka-entrypoint: data.entrypoint.sh.
#>   - Environment variables that were not imported: REPLICAS, SERVICE, NAMESPACE, SHARE_DIR.
