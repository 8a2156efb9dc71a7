apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: drill-dedicated}
spec:
  version: 4.3.1
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 10Gi}, jvmOptions: ["-XX:TieredStopAtLevel=1"]}
    kafka: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 10Gi}, jvmOptions: ["-XX:TieredStopAtLevel=1"]}
  patches:
    - target: {kind: StatefulSet, name: kafka}
      patch:
        - op: add
          path: /spec/template/spec/hostAliases
          value: [{ip: 127.0.0.9, hostnames: [login.example.com]}]
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  networkPolicy:
    clients: [{namespace: drill-dedicated-shop}]
  users:
    shop: {superUser: true}
  topics:
    drill: {partitions: 3}
