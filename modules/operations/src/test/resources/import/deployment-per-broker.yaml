# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of deployment-per-broker: a new cluster, with empty disks. Beside the old one it needs
# another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: streams}
spec:
  # The cluster gets a new id: Mk3OEYBSD34fcwNTJENDM2Qg is not 16 bytes in base64url (22 characters,
  # no padding) (KK2111).
  version: 3.9.0
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 5Gi}}
  restarter: true
  # Left out: EXTERNAL with expose: {type: NodePort, host: 10.0.0.11, port: 30089} (KK8001: external
  # clients without authentication)
  # The new cluster has no Service for kafka-1:29092, kafka-1:9092, kafka-2:29092, kafka-2:9092,
  # kafka-3:29092, kafka-3:9092. Point clients to kafka-bootstrap:29092.
  listeners: {INTERNAL: {port: 29092, for: clients}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: Deployment kafka-1, Deployment kafka-2, Deployment kafka-3, Service
# kafka-1, Service kafka-2, Service kafka-3.
# Not carried over from Deployment kafka-1: strategy, volumes[data].
# Not carried over from Deployment kafka-2: strategy, volumes[data].
# Not carried over from Deployment kafka-3: strategy, volumes[data].
# Not carried over from Service kafka-1: type, ports[external].nodePort.
# Not carried over from Service kafka-2: type, ports[external].nodePort.
# Not carried over from Service kafka-3: type, ports[external].nodePort.
# Variables that are not carried over: CLUSTER_ID.
# Not in here: PersistentVolumeClaim kafka-data-1, PersistentVolumeClaim kafka-data-2,
# PersistentVolumeClaim kafka-data-3.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles.
