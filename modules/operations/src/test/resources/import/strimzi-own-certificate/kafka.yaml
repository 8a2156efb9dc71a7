# Two external listeners with certificates of their own; one Secret has other keys than kafka.yaml reads.
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: mixed, namespace: shop, labels: {strimzi.io/cluster: shop}}
spec:
  replicas: 1
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: shop, namespace: shop}
spec:
  kafka:
    version: 4.3.1
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true}
      - name: phones
        port: 9094
        type: nodeport
        tls: true
        configuration:
          brokerCertChainAndKey: {secretName: wildcard, certificate: tls.crt, key: tls.key}
          bootstrap: {nodePort: 31100}
          brokers: [{broker: 0, advertisedHost: kafka.example.com, advertisedPort: 31101, nodePort: 31101}]
      - name: tills
        port: 9095
        type: nodeport
        tls: true
        configuration:
          brokerCertChainAndKey: {secretName: tills, certificate: chain.pem, key: key.pem}
          bootstrap: {nodePort: 31110}
          brokers: [{broker: 0, advertisedHost: kafka.example.com, advertisedPort: 31111, nodePort: 31111}]
