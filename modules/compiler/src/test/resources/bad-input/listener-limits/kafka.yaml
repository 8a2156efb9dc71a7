apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  config:
    listener.name.client.max.connection.creation.rate: 50
    listener.name.client.max.connections: many
    listener.name.CLIENT.max.connections: 100
    listener.name.external.max.connections: 100
    listener.name.client.max.connections.per.ip: 100
    listener.name.client.ssl.client.auth: none
