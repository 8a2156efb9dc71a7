# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of overlays: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker-dev, namespace: dev}
spec:
  # The cluster gets a new id: 5L6g3nShT-eMCtK--X86sw is the default of the image apache/kafka, so
  # different clusters would share it (KK2111).
  # Instead of the image apache/kafka: it names no release, so here is the newest one (KK9001).
  version: 4.4.0
  nodePools:
    broker-dev:
      replicas: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet broker-dev, Service broker-dev, ConfigMap
# kafka-env-dev-7m47d92b8d.
# Not carried over from StatefulSet broker-dev: containers[kafka].command,
# volumeClaimTemplates[data].
# Files with content that was not imported: overlays/prod/budget.yaml.
# Settings replaced with generated values: controller.listener.names, listeners, node.id,
# process.roles.
