apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: events}
spec:
  serviceName: kafka
  podManagementPolicy: Parallel
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        command: [sh, -c]
        args:
        - |
          export KAFKA_NODE_ID=${HOSTNAME##*-} KAFKA_ADVERTISED_LISTENERS=INTERNAL://$HOSTNAME.kafka.events.svc.cluster.local:9092
          exec /etc/kafka/docker/run
        env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: CLUSTER_ID, value: "q3mBf0RzTkSVh7nXw2LdYA"}
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: "0@kafka-0.kafka.events.svc.cluster.local:9093,1@kafka-1.kafka.events.svc.cluster.local:9093,2@kafka-2.kafka.events.svc.cluster.local:9093"
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "INTERNAL://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "INTERNAL"}
        - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data/logs"}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 20Gi}}
