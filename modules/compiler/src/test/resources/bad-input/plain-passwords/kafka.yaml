apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  config:
    ssl.keystore.password: hunter2
    ssl.keystore.key: "-----BEGIN PRIVATE KEY-----hunter2"
    delegation.token.secret.key: hunter2
    rsm.config.storage.aws.secret.access.key: hunter2
    rsm.config.storage.azure.account.key: hunter2
    rsm.config.storage.azure.connection.string: AccountName=orders;AccountKey=hunter2
  users:
    alice: {password: hunter2}
