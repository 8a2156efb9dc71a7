apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: drill-patched}
spec:
  version: 4.3.1
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 1Gi}
      heap: 256m
      resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 768Mi}}
      jvmOptions: ["-XX:TieredStopAtLevel=1"]
  topics:
    drill: {partitions: 3}
  patches:
    - target: {kind: StatefulSet, name: kafka}
      patch:
        - op: add
          path: /spec/template/spec/containers/0/env/-
          value: {name: KAFKA_OPTS, value: -Dpatched=true}
