# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of incomplete: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: shop}
spec:
  version: 4.1.0
  nodePools:
    events: {replicas: 1, storage: {size: 20Gi}}
  # The options are incomplete: the manifests do not contain ConfigMap broker-properties (the volume
  # config), ConfigMap events-options (envFrom), ConfigMap retention (the variable
  # KAFKA_LOG_RETENTION_HOURS), Secret sizes (the variable KAFKA_MESSAGE_MAX_BYTES), Secret users
  # (the variable KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG). Add them (kubectl get -o yaml;
  # with Kustomize kubectl kustomize) and run init again, or write the options here.
  # The manifests do not contain the files in /etc/events, which are on a volume. Copy their Kafka
  # settings here.
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    num.partitions: 6
    # Left out: num.io.threads (from a Secret)
    # Left out: background.threads (only the running pod knows its value)
    # Left out: ssl.enabled.protocols: TLSv1.3 (KK0007: the Kafka property "ssl.enabled.protocols"
    # cannot be set under config, because the plugin generates it)
  # It is unknown how clients authenticated: here every client may do everything. To prevent it,
  # write tls, authentication and users.
# Replaced by this file: StatefulSet events.
# Not carried over from StatefulSet events: containers[exporter], volumes[keys],
# volumes[events-claim0].
# Variables that are not carried over: KAFKA_GC_LOG_OPTS, TZ.
# Not in here: Secret here.
# Settings replaced with generated values: listener.name.client.plain.sasl.jaas.config,
# ssl.keystore.location, ssl.keystore.password.
