apiVersion: v1
kind: Pod
metadata: {name: kafka, namespace: script}
spec:
  containers:
  - name: kafka
    image: apache/kafka:4.1.0
    command:
    - sh
    - -c
    - |
      cat > /tmp/login.conf <<EOF
      KafkaServer {
        org.apache.kafka.common.security.plain.PlainLoginModule required
        username="$ADMIN" password="$PASSWORD" user_$ADMIN="$PASSWORD" user_shop="copied-9";
      };
      EOF
      export KAFKA_OPTS=-Djava.security.auth.login.config=/tmp/login.conf
      exec /etc/kafka/docker/run
    env:
    - {name: ADMIN, valueFrom: {secretKeyRef: {name: admin, key: user}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: admin, key: password}}}
    - {name: KAFKA_NODE_ID, value: "1"}
    - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
    - {name: KAFKA_LISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
    - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENT://kafka:9092"}
    - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
    - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
    - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENT}
    - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
    - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
