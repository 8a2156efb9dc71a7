apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: bitnami}
spec:
  serviceName: events
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      containers:
      - name: kafka
        image: bitnami/kafka:4.0.0
        env:
        - {name: KAFKA_CFG_NODE_ID, value: "0"}
        - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CFG_LISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: CLIENT}
        - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, value: "0@localhost:9093"}
        - {name: KAFKA_CFG_SASL_ENABLED_MECHANISMS, value: "PLAIN"}
        - {name: KAFKA_CLIENT_USERS, value: "shop,billing"}
        - {name: KAFKA_CLIENT_PASSWORDS, value: "copied-5,copied-6"}
        volumeMounts: [{name: data, mountPath: /bitnami/kafka}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
