apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: events}
spec:
  version: 4.3.1
  nodePools:
    controllers: {replicas: 3, firstNodeId: 0, roles: [controller], storage: {size: 5Gi}}
    brokers: {replicas: 3, firstNodeId: 100, roles: [broker], storage: {size: 10Gi}}
  tls: {certManager: {issuer: internal-ca, kind: ClusterIssuer}}
  authentication: mutual-tls
  users:
    shop: {writes: [orders]}
  listeners:
    LAN: {port: 9097, for: clients, expose: {type: LoadBalancer, host: k3s.lan, port: 9092}}
    OFFICE: {port: 9099, for: clients, expose: {type: NodePort, host: 192.0.2.10, port: 31090}}
    WEB: {port: 9098, for: clients, expose: {type: Traefik, host: kafka.example.com}}
  metrics: {}
