# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of export: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: plant}
spec:
  version: 4.1.0
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  nodePools:
    bus: {replicas: 1, storage: {size: 9Gi}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    log.retention.hours: 72
# Replaced by this file: StatefulSet bus.
# Not carried over from StatefulSet bus: metadata.annotations.sidecar.istio.io/inject,
# affinity.nodeAffinity, initContainers[owner], initContainers[plugins].
# Settings replaced with generated values: controller.listener.names, controller.quorum.voters,
# listeners, log.dirs, node.id, process.roles.
