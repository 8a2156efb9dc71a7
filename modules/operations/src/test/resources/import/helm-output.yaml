# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of helm-output: it reuses the disks of that cluster; follow docs/taking-over-disks.md. For a
# new cluster leave out clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: test-kafka-lite, namespace: default}
spec:
  version: 4.1.1
  clusterId: aGVsbS10ZXN0LWNsdXN0ZQ
  bootstrap: false
  nodePools:
    test-kafka-lite:
      replicas: 3
      storage: {size: 8Gi, logDir: kafka}
      resources: {requests: {memory: 2Gi}, limits: {cpu: 750m, memory: 2Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for test-kafka-lite-headless:9094, test-kafka-lite-headless:9092.
  # Point clients to test-kafka-lite-bootstrap:9092.
# Replaced by this file: StatefulSet test-kafka-lite, Service test-kafka-lite, Service
# test-kafka-lite-headless, PodDisruptionBudget test-kafka-lite, NetworkPolicy test-kafka-lite,
# ConfigMap test-kafka-lite-configuration, ConfigMap test-kafka-lite-scripts, ServiceAccount
# test-kafka-lite.
# Not carried over from StatefulSet test-kafka-lite: affinity.podAntiAffinity, securityContext,
# serviceAccountName, enableServiceLinks, initContainers[kafka-init], containers[kafka].command,
# containers[kafka].args, containers[kafka].livenessProbe, containers[kafka].readinessProbe,
# volumes[config].
# Not carried over from PodDisruptionBudget test-kafka-lite: maxUnavailable.
# Not carried over from NetworkPolicy test-kafka-lite: policyTypes, egress, ingress.
# Not carried over from ConfigMap test-kafka-lite-scripts: data.init.sh.
# Not carried over from ServiceAccount test-kafka-lite: automountServiceAccountToken.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles.
