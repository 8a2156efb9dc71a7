# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of host-network: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace; it is named like the cluster.
metadata: {name: broker}
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  version: 3.9.1
  nodePools:
    broker:
      replicas: 1
      firstNodeId: 1
      # The manifests do not contain the size of the disks.
      storage: {size: 10Gi}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    log.retention.bytes: 1073741824
  # Only pods can connect to the external listener PLAINTEXT. Add tls, authentication and expose,
  # with the host that its clients connect to.
# Replaced by this file: Deployment broker.
# Not carried over from Deployment broker: strategy, nodeName, hostNetwork, volumes[d].
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listeners, log.dirs, node.id, process.roles.
