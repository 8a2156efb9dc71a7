# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of chart-above-image-volume: a new cluster, with empty disks. Beside the old one it needs
# another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: shop}
spec:
  version: 4.3.1
  clusterId: mV3xQeP8S4uTgk1dWc6hRA
  nodePools:
    events:
      replicas: 3
      # The records were not on a PersistentVolume (KK6010): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet events, Service events, ConfigMap events-config.
# Not carried over from StatefulSet events: securityContext, containers[kafka].command,
# containers[kafka].args, volumeClaimTemplates[data].
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles.
