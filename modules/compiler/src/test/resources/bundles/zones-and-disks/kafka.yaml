# Brokers in three zones with two disks each on a movable class; controllers beside them.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: streaming}
spec:
  version: 4.2.2
  clusterDomain: k3s.example
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, spread: preferred, storage: {size: 4096Mi, class: longhorn}}
    a: &zone
      roles: [broker]
      replicas: 1
      firstNodeId: 100
      zone: a
      storage: {size: 1.5Ti, class: longhorn, volumes: 2}
      resources: {requests: {cpu: 1000m, memory: 16Gi}, limits: {memory: 16Gi}}
    b: {<<: *zone, firstNodeId: 200, zone: b}
    c: {<<: *zone, firstNodeId: 300, zone: c}
