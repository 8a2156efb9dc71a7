apiVersion: v1
kind: Secret
metadata: {name: login, namespace: file}
stringData:
  server.conf: |
    KafkaServer {
      org.apache.kafka.common.security.plain.PlainLoginModule required
      username="admin"
      password="copied-1"
      user_admin="copied-1"
      user_shop="copied-2"
      user_Billing.EU="copied-3";
    };
    Server {
      org.apache.zookeeper.server.auth.DigestLoginModule required
      user_super="copied-4";
    };
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: file}
spec:
  serviceName: events
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENT://events-0.events:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENT}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
        - {name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer}
        - {name: KAFKA_SUPER_USERS, value: "User:admin;User:CN=broker,O=Shop"}
        - {name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/login/server.conf"}
        volumeMounts: [{name: login, mountPath: /login}]
      volumes: [{name: login, secret: {secretName: login}}]
