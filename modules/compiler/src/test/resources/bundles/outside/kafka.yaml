apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {certManager: {issuer: internal-ca, duration: 720h}}
  authentication: scram-sha-512
  listeners:
    LAN: {port: 9097, for: clients, expose: {type: LoadBalancer, host: k3s.lan, port: 9092}}
    OFFICE: {port: 9099, for: clients, expose: {type: NodePort, host: 192.0.2.10, port: 31090}}
    WEB: {port: 9098, for: clients, expose: {type: Traefik, host: kafka.example.com}}
