# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of users: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: script}
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  version: 4.1.0
  nodePools:
    kafka:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN; here they need SASL_SSL with
  # SCRAM-SHA-512.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: kafka-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  # Not all users are here: only the running pod knows their names.
  users: {shop: {superUser: true}}
  # The options are incomplete: the manifests do not contain Secret admin (the variable ADMIN). Add
  # it (kubectl get -o yaml; with Kustomize kubectl kustomize) and run init again, or write the
  # options here.
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: Pod kafka.
# Not carried over from Pod kafka: containers[kafka].command.
# Variables that are not carried over: ADMIN, PASSWORD, KAFKA_OPTS.
# Not in here: StatefulSet hub in calls, ConfigMap setup in calls, Job setup in calls, StatefulSet
# events in scram, ConfigMap broker in scram, Secret login in file, StatefulSet events in file,
# StatefulSet events in bitnami.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# node.id, process.roles, sasl.enabled.mechanisms.
