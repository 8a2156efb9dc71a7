apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: drill-short-probes}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 39Gi, nodes: [node-1, node-2, node-3], path: /mnt/kafka}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  users:
    shop: {superUser: true}
  topics:
    big: {partitions: 6, config: {segment.bytes: 1Gi}}
  patches:
    # A start without progress ends after about 100 seconds, instead of 16 minutes.
    - target: {kind: StatefulSet, name: kafka}
      patch:
        - {op: test, path: /spec/template/spec/containers/0/startupProbe/exec/command/5, value: "900"}
        - {op: replace, path: /spec/template/spec/containers/0/startupProbe/exec/command/5, value: "70"}
        - {op: replace, path: /spec/template/spec/containers/0/livenessProbe/failureThreshold, value: 3}
