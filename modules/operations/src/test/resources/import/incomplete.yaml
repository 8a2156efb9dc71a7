# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from incomplete. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: shop}
spec:
  version: 4.1.0
  nodePools:
    events: {replicas: 1, storage: {size: 20Gi}}
  # The Kafka settings are incomplete, because the manifests do not contain ConfigMap
  # broker-properties (the volume "config"), ConfigMap events-options (envFrom), ConfigMap retention
  # (the variable KAFKA_LOG_RETENTION_HOURS), Secret sizes (the variable KAFKA_MESSAGE_MAX_BYTES),
  # Secret users (the variable KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG). Add them to the
  # manifests and run init again, or write the settings here. To export objects, use kubectl get -o
  # yaml or kubectl kustomize.
  # The manifests do not contain the files in /etc/events, which are on a volume. Copy their Kafka
  # settings here.
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    num.partitions: 6
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: num.io.threads (from a Secret)
    # Left out: background.threads (its value is computed when the pod starts)
    # Left out: ssl.enabled.protocols: TLSv1.3 (KK0007: the Kafka property "ssl.enabled.protocols"
    # cannot be set under config, because the plugin generates it)
  # The manifests do not show how clients authenticated, so every client has full access in the new
  # cluster. To restrict access, add the fields tls, authentication and users.
# This file replaces these objects: StatefulSet events.
# Fields that were not imported from StatefulSet events: containers[exporter], volumes[keys],
# volumes[events-claim0].
# Environment variables that were not imported: KAFKA_GC_LOG_OPTS, TZ.
# Objects that were not imported: Secret here.
# These settings were not imported, because the plugin generates their values:
# listener.name.client.plain.sasl.jaas.config, ssl.keystore.location, ssl.keystore.password.
