# level-9.sha256 lists the files that commit 013c8f917 generated.
# The last line with log4j 1.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 3.9.2
  logging: {root: WARN, loggers: {kafka.request.logger: WARN, kafka.controller: DEBUG}}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
