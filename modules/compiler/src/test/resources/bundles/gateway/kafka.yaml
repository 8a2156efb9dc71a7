apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {certManager: {issuer: internal-ca}}
  authentication: scram-sha-512
  listeners:
    WEB: {port: 9097, for: clients, expose: {type: TLSRoute, host: kafka.example.com}}
    PARTNERS:
      port: 9098
      for: clients
      expose:
        type: TLSRoute
        host: kafka.partners.example.com
        port: 9094
        gateway: {name: edge, namespace: gateways, sectionName: kafka}
