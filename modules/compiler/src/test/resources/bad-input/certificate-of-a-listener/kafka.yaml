apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {secret: kafka-tls}
  listeners:
    CLIENT_TLS: {port: 9095, for: clients, tls: {secret: wildcard}}
    EXTERNAL: {port: 9097, for: clients, tls: {secret: wildcard}, expose: {type: LoadBalancer, host: kafka.example.org}}
  config:
    listener.name.external.ssl.keystore.location: /etc/wildcard/tls.pem
