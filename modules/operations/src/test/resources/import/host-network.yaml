# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from host-network. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
metadata: {name: broker}
spec:
  # The cluster gets a new id, because two clusters must not share the id 5L6g3nShT-eMCtK--X86sw
  # (KK2111).
  version: 3.9.1
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The storage of the brokers was of unknown size and is now 10Gi.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 512Mi.
  # The memory limit of the brokers was not set and is now 512Mi.
  nodePools:
    broker:
      replicas: 1
      firstNodeId: 1
      # The manifests do not contain the size of the disks.
      storage: {size: 10Gi}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    log.retention.bytes: 1073741824
  # Only pods can connect to the external listener PLAINTEXT. Add tls, authentication and expose to
  # make it reachable from outside Kubernetes. Under expose, set the host that its clients connect
  # to.
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: Deployment broker.
# Fields that were not imported from Deployment broker: strategy, nodeName, hostNetwork, volumes[d].
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, listeners, log.dirs, node.id, process.roles.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
#> Clients must change:
#>   - The listener PLAINTEXT was external (port 9092, PLAINTEXT) and is now internal (port 9092, PLAINTEXT).
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 800.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 16777216.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 53477376.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 600.
#>   - transaction.state.log.min.isr was 2 and is now 1.
#>   - transaction.state.log.replication.factor was 3 and is now 1.
#>   - The storage of the brokers was of unknown size and is now 10Gi.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 512Mi.
#>   - The memory limit of the brokers was not set and is now 512Mi.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id 5L6g3nShT-eMCtK--X86sw (KK2111).
#>   - Fields that were not imported from Deployment broker: strategy, nodeName, hostNetwork, volumes[d].
