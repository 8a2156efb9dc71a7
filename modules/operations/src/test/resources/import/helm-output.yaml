# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from helm-output. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The Service test-kafka-lite is now headless, and clusterIP cannot be changed in place. Delete the
# old Service before you apply the bundle, or rename the cluster.
metadata: {name: test-kafka-lite, namespace: default}
spec:
  version: 4.1.1
  clusterId: aGVsbS10ZXN0LWNsdXN0ZQ
  bootstrap: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    test-kafka-lite:
      replicas: 3
      storage: {size: 8Gi, logDir: kafka}
      resources: {requests: {memory: 2Gi}, limits: {cpu: 750m, memory: 2Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for test-kafka-lite-headless:9094, test-kafka-lite-headless:9092.
  # Point clients to test-kafka-lite-bootstrap:9092.
# This file replaces these objects: StatefulSet test-kafka-lite, Service test-kafka-lite, Service
# test-kafka-lite-headless, PodDisruptionBudget test-kafka-lite, NetworkPolicy test-kafka-lite,
# ConfigMap test-kafka-lite-configuration, ConfigMap test-kafka-lite-scripts, ServiceAccount
# test-kafka-lite.
# Fields that were not imported from StatefulSet test-kafka-lite: affinity.podAntiAffinity,
# securityContext, serviceAccountName, enableServiceLinks, initContainers[kafka-init],
# containers[kafka].command, containers[kafka].args, containers[kafka].livenessProbe,
# containers[kafka].readinessProbe, volumes[config].
# Fields that were not imported from PodDisruptionBudget test-kafka-lite: maxUnavailable.
# Fields that were not imported from NetworkPolicy test-kafka-lite: policyTypes, egress, ingress.
# Fields that were not imported from ConfigMap test-kafka-lite-scripts: data.init.sh.
# Fields that were not imported from ServiceAccount test-kafka-lite: automountServiceAccountToken.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.security.protocol.map, listeners, log.dirs, node.id, process.roles.

#> Clients must change:
#>   - The Service test-kafka-lite is now headless, and clusterIP cannot be changed in place. Delete the old Service before you apply the bundle, or rename the cluster.
#>   - The new cluster has no Service for test-kafka-lite-headless:9094, test-kafka-lite-headless:9092. Point clients to test-kafka-lite-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 6000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 67108864.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 41943040.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 1800.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The listener INTERNAL was internal (port 9094, PLAINTEXT) and is now removed.
#>   - Fields that were not imported from StatefulSet test-kafka-lite: affinity.podAntiAffinity, securityContext, serviceAccountName, enableServiceLinks, initContainers[kafka-init], containers[kafka].command, containers[kafka].args, containers[kafka].livenessProbe, containers[kafka].readinessProbe, volumes[config].
#>   - Fields that were not imported from PodDisruptionBudget test-kafka-lite: maxUnavailable.
#>   - Fields that were not imported from NetworkPolicy test-kafka-lite: policyTypes, egress, ingress.
#>   - Fields that were not imported from ConfigMap test-kafka-lite-scripts: data.init.sh.
#>   - Fields that were not imported from ServiceAccount test-kafka-lite: automountServiceAccountToken.
