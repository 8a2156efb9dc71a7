# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from incomplete. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: shop}
spec:
  version: 4.1.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The number of known KRaft controllers was unknown and is now 1.
  # The storage of the brokers was ephemeral or unknown and is now 20Gi.
  # The StorageClass of the brokers was not in use or unknown and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  nodePools:
    events: {replicas: 1, storage: {size: 20Gi}}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: events-tls}
  # The manifests do not show how clients authenticated, so the new cluster requires authentication.
  # If the old cluster was open to all clients, remove tls and authentication.
  # Without authentication, every client would gain full access. Clients therefore connect as one of
  # the users, by SASL_SSL with SCRAM-SHA-512.
  authentication: scram-sha-512
  # The Kafka settings are incomplete, because the manifests do not contain ConfigMap
  # broker-properties (the volume "config"), ConfigMap events-options (envFrom), ConfigMap retention
  # (the variable KAFKA_LOG_RETENTION_HOURS), Secret sizes (the variable KAFKA_MESSAGE_MAX_BYTES),
  # Secret users (the variable KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG). Add them to the
  # manifests and run init again, or write the settings under config. To export objects, use kubectl
  # get -o yaml or kubectl kustomize.
  # The manifests do not contain the files in /etc/events, which are on a volume. Copy their Kafka
  # settings to config.
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    num.partitions: 6
    ssl.enabled.protocols: TLSv1.3
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: num.io.threads (from a Secret)
    # Left out: background.threads (its value is computed when the pod starts)
    # default.replication.factor was unknown and is now 1.
    # min.insync.replicas was unknown and is now 1.
# This file replaces these objects: StatefulSet events.
# Fields that were not imported from StatefulSet events: containers[exporter], volumes[keys],
# volumes[events-claim0].
# Environment variables that were not imported: KAFKA_GC_LOG_OPTS, TZ.
# Objects that were not imported: Secret here.
# These settings were not imported, because the plugin generates their values:
# listener.name.client.plain.sasl.jaas.config, ssl.keystore.location, ssl.keystore.password.

#> Records at risk:
#>   - log.retention.hours was unknown and is now 168.
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests do not show how clients authenticated, so the new cluster requires authentication. If the old cluster was open to all clients, remove tls and authentication.
#>   - The Kafka settings are incomplete, because the manifests do not contain ConfigMap broker-properties (the volume "config"), ConfigMap events-options (envFrom), ConfigMap retention (the variable KAFKA_LOG_RETENTION_HOURS), Secret sizes (the variable KAFKA_MESSAGE_MAX_BYTES), Secret users (the variable KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG). Add them to the manifests and run init again, or write the settings under config. To export objects, use kubectl get -o yaml or kubectl kustomize.
#>   - The manifests do not contain the files in /etc/events, which are on a volume. Copy their Kafka settings to config.
#> Clients must change:
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#> Other differences:
#>   - auto.create.topics.enable was unknown and is now true.
#>   - background.threads was unknown and is now 10.
#>   - connection.failed.authentication.delay.ms was unknown and is now 1000.
#>   - connections.max.reauth.ms was unknown and is now 600000.
#>   - default.replication.factor was unknown and is now 1.
#>   - initial.broker.registration.timeout.ms was unknown and is now 600000.
#>   - listener.name.client_tls.max.connections was unknown and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was unknown and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unknown and is now 106954752.
#>   - log.flush.interval.messages was unknown and is now 1.
#>   - log.retention.bytes was unknown and is now -1.
#>   - log.segment.bytes was unknown and is now 134217728.
#>   - log.segment.delete.delay.ms was unknown and is now 10000.
#>   - max.connections.per.ip was unknown and is now 900.
#>   - message.max.bytes was unknown and is now 1048588.
#>   - min.insync.replicas was unknown and is now 1.
#>   - num.io.threads was unknown and is now 8.
#>   - offsets.topic.replication.factor was unknown and is now 1.
#>   - share.coordinator.state.topic.min.isr was unknown and is now 1.
#>   - share.coordinator.state.topic.replication.factor was unknown and is now 1.
#>   - transaction.state.log.min.isr was unknown and is now 1.
#>   - transaction.state.log.replication.factor was unknown and is now 1.
#>   - The number of known KRaft controllers was unknown and is now 1.
#>   - The storage of the brokers was ephemeral or unknown and is now 20Gi.
#>   - The StorageClass of the brokers was not in use or unknown and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The new listener CLIENT_TLS is internal (port 9095, SASL_SSL, SCRAM-SHA-512).
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from StatefulSet events: containers[exporter], volumes[keys], volumes[events-claim0].
#>   - Environment variables that were not imported: KAFKA_GC_LOG_OPTS, TZ.
