# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of users: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: file}
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  version: 4.1.0
  nodePools:
    events:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN; here they need SASL_SSL with
  # SCRAM-SHA-512.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: events-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  # The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them here.
  users:
    admin: {superUser: true}
    shop: {}
    Billing.EU: {}
    # Left out: CN=broker,O=Shop (KK0006: "CN=broker,O=Shop" is not valid as a user name)
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet events.
# Not carried over from StatefulSet events: volumes[login].
# Variables that are not carried over: KAFKA_OPTS.
# Not in here: StatefulSet hub in calls, ConfigMap setup in calls, Job setup in calls, StatefulSet
# events in scram, ConfigMap broker in scram, Secret login, Pod kafka in script, StatefulSet events
# in bitnami.
# Settings replaced with generated values: advertised.listeners, authorizer.class.name,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.security.protocol.map, listeners, node.id, process.roles, sasl.enabled.mechanisms,
# super.users.
