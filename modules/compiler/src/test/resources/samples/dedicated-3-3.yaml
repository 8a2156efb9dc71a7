# Three controllers, and three brokers in three zones.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders, namespace: kafka}
spec:
  version: 4.3.1
  image: {repository: docker.io/apache/kafka, tag: 4.3.1}
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: true
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    brokers-a: {roles: [broker], replicas: 1, firstNodeId: 100, zone: a, storage: {size: 20Gi}}
    brokers-b: {roles: [broker], replicas: 1, firstNodeId: 110, zone: b, storage: {size: 20Gi}}
    brokers-c: {roles: [broker], replicas: 1, firstNodeId: 120, zone: c, storage: {size: 20Gi}}
