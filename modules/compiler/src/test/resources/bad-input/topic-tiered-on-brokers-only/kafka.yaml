apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    brokers:
      roles: [broker]
      firstNodeId: 100
      replicas: 3
      storage: {size: 10Gi}
      config:
        remote.log.storage.system.enable: true
        remote.log.storage.manager.class.name: com.example.Segments
        remote.log.metadata.manager.listener.name: REPLICATION
    controllers: {roles: [controller], firstNodeId: 0, replicas: 3, storage: {size: 2Gi}}
  topics:
    orders: {config: {remote.storage.enable: true, local.retention.ms: 1000}}
