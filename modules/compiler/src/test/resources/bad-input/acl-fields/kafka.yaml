apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.0.2
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  users:
    guest:
      acls:
        - {type: refuse, operations: [read], resource: topic}
        - {type: deny, operations: [read], resource: topic, host: example.org}
    "a b": {reads: [orders.*]}
