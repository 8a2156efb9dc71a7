# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of overlays: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: prod}
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  version: 4.1.1
  nodePools:
    broker:
      replicas: 3
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
      resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet broker, Service broker, PodDisruptionBudget broker, ConfigMap
# kafka-env-d4t87425dc.
# Not carried over from StatefulSet broker: containers[kafka].command, volumeClaimTemplates[data].
# Not carried over from PodDisruptionBudget broker: maxUnavailable.
# Settings replaced with generated values: controller.listener.names, listeners, node.id,
# process.roles.
