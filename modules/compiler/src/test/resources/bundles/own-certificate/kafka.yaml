apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  logging: {format: json}
  listeners:
    HOME: {port: 9097, for: clients, tls: {secret: wildcard}, expose: {type: Traefik, host: kafka.example.com}}
  users: {phones: {writes: [places]}}
  topics: {places: {partitions: 6}}
