apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: stage
spec:
  serviceName: brokers
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command: [sh, -c]
          args:
            - KAFKA_NODE_ID=$((${HOSTNAME##*-} + 1))
              KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME.brokers.stage.svc.cluster.local:9092
              exec /etc/kafka/docker/run
          env:
            - {name: CLUSTER_ID, value: vPeOCWypqUOSepEvx0cbog}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 1@kafka-0.brokers.stage.svc.cluster.local:9093,2@kafka-1.brokers.stage.svc.cluster.local:9093,3@kafka-2.brokers.stage.svc.cluster.local:9093
            - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
            - {name: KAFKA_LOG_DIRS, value: /data/log}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: brokers, namespace: stage}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports:
    - {port: 9092, name: client}
    - {port: 9093, name: controller}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kafka, namespace: stage}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: kafka}
