apiVersion: v1
kind: Service
metadata:
  name: kafka-hs
spec:
  clusterIP: None
  selector: {app: kafka}
  ports:
    - {port: 9093, name: server}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka-pdb
spec:
  selector:
    matchLabels: {app: kafka}
  minAvailable: 2
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka-hs
  replicas: 3
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      terminationGracePeriodSeconds: 300
      containers:
        - name: k8skafka
          image: confluentinc/cp-kafka:7.3.2
          command:
            - sh
            - -c
            - "export KAFKA_BROKER_ID=${HOSTNAME##*-} && export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$(hostname -f):9093 && exec /etc/confluent/docker/run"
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk-cs:2181"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
            - {name: KAFKA_HEAP_OPTS, value: "-Xmx1G -Xms1G"}
          ports:
            - {containerPort: 9093, name: server}
          resources:
            requests: {memory: 2Gi, cpu: 500m}
          readinessProbe:
            tcpSocket: {port: 9093}
            initialDelaySeconds: 10
          volumeMounts:
            - {name: datadir, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
