# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of from-compose: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: queue, namespace: shop}
# A script creates topics whose names are not known: from-compose/broker.yaml:54:11.
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  version: 4.1.0
  nodePools:
    queue:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  # Not carried over: the listener HOST, whose clients are told to connect to localhost.
  # The new cluster has no Service for queue:9092. Point clients to queue-bootstrap:29092.
  listeners: {DOCKER: {port: 29092, for: clients}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    # Left out: metric.reporters: lan.shop.Reporter (Kafka has no such class, and would not start;
    # an image of your own can have it)
  topics:
    shop.orders: {partitions: 3, config: {retention.ms: 3600000}}
    shop.payments: {partitions: 3, config: {retention.ms: 3600000}}
    shop.returns: {partitions: 2}
# Replaced by this file: StatefulSet queue, Service queue.
# Variables that are not carried over: KAFKA_JMX_PORT.
# Not in here: Job topics, Deployment init-kafka.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# node.id, process.roles.
