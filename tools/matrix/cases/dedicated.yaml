apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: izmir
  labels: {team: izmir, zone: i}
  annotations: {note: "Şişli, İzmir"}
spec:
  version: 4.3.1
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    east:
      roles: [broker]
      replicas: 2
      firstNodeId: 100
      zone: east
      storage: {size: 20Gi, volumes: 2}
      podLabels: {tier: gold, app: izmir}
    west: {roles: [broker], replicas: 2, firstNodeId: 200, zone: west, storage: {size: 20Gi, volumes: 2}}
  config: {num.partitions: 12, log.retention.hours: 48, compression.type: zstd}
