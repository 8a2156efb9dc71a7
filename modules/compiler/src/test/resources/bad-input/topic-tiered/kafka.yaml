apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  config:
    remote.log.storage.system.enable: true
    remote.log.storage.manager.class.name: com.example.Segments
    remote.log.metadata.manager.listener.name: REPLICATION
    log.retention.hours: 24
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    compacted: {config: {remote.storage.enable: true, cleanup.policy: [compact, delete], local.retention.ms: 1000}}
    longer: {config: {remote.storage.enable: true, local.retention.ms: 172800000}}
    forever: {config: {remote.storage.enable: true, retention.bytes: 2000000000, local.retention.bytes: -1}}
    read-only: {config: {remote.storage.enable: true, remote.log.copy.disable: true, local.retention.ms: 1000}}
    all-on-disk: {config: {remote.storage.enable: true}}
    not-tiered: {config: {local.retention.ms: 1000}}
    larger-than-disks: {config: {remote.storage.enable: true, retention.bytes: 2000000000000, local.retention.bytes: 1073741824}}
    large-for-a-day: {config: {remote.storage.enable: true, retention.bytes: 2000000000000, local.retention.ms: 3600000}}
