apiVersion: apps/v1
kind: StatefulSet
metadata: {name: queue, namespace: shop}
spec:
  serviceName: queue
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec:
      enableServiceLinks: false
      containers:
      - name: queue
        image: apache/kafka:4.1.0
        env:
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_JMX_PORT, value: "9101"}
        - {name: KAFKA_METRIC_REPORTERS, value: lan.shop.Reporter}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "DOCKER://:29092,HOST://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "DOCKER://queue:29092,HOST://localhost:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "DOCKER:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: DOCKER}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
---
apiVersion: v1
kind: Service
metadata: {name: queue, namespace: shop}
spec:
  selector: {app: queue}
  ports: [{name: docker, port: 29092}, {name: host, port: 9092}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: topics, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: topics
        image: apache/kafka:4.1.0
        env: [{name: SERVER, value: "queue:29092"}]
        command:
        - bash
        - -ec
        - |
          topics="/opt/kafka/bin/kafka-topics.sh --bootstrap-server $SERVER"
          until $topics --list; do sleep 3; done
          for each in orders payments; do
            $topics --create --if-not-exists --topic shop.$each --partitions 3 \
              --config retention.ms=3600000
          done
          $topics --create --if-not-exists --topic $AUDIT
