# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of unset-namespace: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace, but their host names contain this one.
metadata: {name: orders, namespace: shop}
spec:
  version: 4.1.1
  clusterId: mB0cT3wZQ2yXk5pV7nR1eg
  nodePools:
    orders: {replicas: 1, storage: {size: 8Gi}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet orders, Service orders.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listeners, log.dirs, node.id, process.roles.
