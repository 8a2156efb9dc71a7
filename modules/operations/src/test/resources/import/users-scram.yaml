# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of users: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: scram}
spec:
  version: 4.1.0
  clusterId: oh-sxaDRTcyAr6pFRbXyzA
  nodePools:
    events: {replicas: 1, storage: {size: 20Gi}}
  listeners: {CLIENT: {port: 9092, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: events-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  # The old cluster may have more users. List them with kafka-configs.sh --describe --entity-type
  # users, and write them here.
  users: {admin: {superUser: true}, shop: {superUser: true}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet events, ConfigMap broker.
# Not carried over from StatefulSet events: initContainers[format], containers[kafka].command.
# Not in here: StatefulSet hub in calls, ConfigMap setup in calls, Job setup in calls, Secret login
# in file, StatefulSet events in file, Pod kafka in script, StatefulSet events in bitnami.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles, sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol.
