# One broker in the network of its computer, on a disk of that.
kind: Deployment
apiVersion: apps/v1
metadata: {name: broker}
spec:
  selector: {matchLabels: {app: broker}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: broker}}
    spec:
      nodeName: pi4
      hostNetwork: true
      containers:
        - name: broker
          image: apache/kafka:3.9.1
          env:
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://127.0.0.1:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://pi.example.org:9092"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@127.0.0.1:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LOG_DIRS, value: /data}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_HEAP_OPTS, value: "-Xmx256M -Xms256M"}
            - {name: KAFKA_LOG_RETENTION_BYTES, value: "1073741824"}
          volumeMounts: [{name: d, mountPath: /data}]
      volumes: [{name: d, hostPath: {path: /mnt/ssd/kafka, type: DirectoryOrCreate}}]
