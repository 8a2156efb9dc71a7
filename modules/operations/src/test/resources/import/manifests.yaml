# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of manifests: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  # Instead of the image confluentinc/cp-kafka:latest: it names no release, so here is the newest
  # one (KK9001).
  version: 4.4.0
  # Several nodes had the same id; these are the ids of the quorum voters (KK2101).
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 10Gi}}
  restarter: true
  config: {num.partitions: 3}
# Replaced by this file: Namespace kafka, StatefulSet kafka, Service kafka, ConfigMap kafka-config.
# Not carried over from StatefulSet kafka: affinity.podAntiAffinity,
# initContainers[copy-kafka-secrets], containers[kafka].readinessProbe,
# containers[kafka].livenessProbe, volumes[kafka-secrets-data], volumes[kafka-secrets].
# Not in here: Secret kafka-secrets.
# Settings replaced with generated values: advertised.listeners, broker.id,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name, listeners,
# log.dirs.
