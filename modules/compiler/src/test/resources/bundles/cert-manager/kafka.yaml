apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: events
  namespace: events
spec:
  version: 4.3.1
  nodePools:
    controllers: {replicas: 3, firstNodeId: 0, roles: [controller], storage: {size: 5Gi}}
    brokers: {replicas: 3, firstNodeId: 100, roles: [broker], storage: {size: 10Gi}}
  tls: {certManager: {issuer: internal-ca, kind: ClusterIssuer}}
  authentication: mutual-tls
  users:
    shop: {writes: [orders]}
  metrics: {}
