# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from users. This file describes a new cluster with empty disks. To run it next to the old
# cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: file}
spec:
  # The cluster gets a new id, because the old id 5L6g3nShT-eMCtK--X86sw is the default of the image
  # apache/kafka, so different clusters would share it (KK2111).
  version: 4.1.0
  nodePools:
    events:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN. In the new cluster, they need SASL_SSL
  # with SCRAM-SHA-512.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: events-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  # The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them here.
  users:
    admin: {superUser: true}
    shop: {}
    Billing.EU: {}
    # Left out: CN=broker,O=Shop (KK0006: "CN=broker,O=Shop" is not valid as a user name)
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
# This file replaces these objects: StatefulSet events.
# Fields that were not imported from StatefulSet events: volumes[login].
# Environment variables that were not imported: KAFKA_OPTS.
# Objects that were not imported: StatefulSet hub in calls, ConfigMap setup in calls, Job setup in
# calls, StatefulSet events in scram, ConfigMap broker in scram, Secret login, Pod kafka in script,
# StatefulSet events in bitnami.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# authorizer.class.name, controller.listener.names, controller.quorum.voters,
# inter.broker.listener.name, listener.security.protocol.map, listeners, node.id, process.roles,
# sasl.enabled.mechanisms, super.users.
