apiVersion: apps/v1
kind: StatefulSet
metadata: {name: hub, namespace: calls}
spec:
  serviceName: hub
  selector: {matchLabels: {app: hub}}
  template:
    metadata: {labels: {app: hub}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.1
        env:
        - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
        - {name: KAFKA_NODE_ID, value: "0"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENT://hub-0.hub:9092"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENT}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@hub-0.hub:9093"}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-512}
        - {name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer}
        - {name: KAFKA_SUPER_USERS, value: "User:root"}
        - {name: KAFKA_BROKER_RACK, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: setup, namespace: calls}
data:
  setup.sh: |
    #!/bin/bash
    cd /opt/kafka/bin
    B="--bootstrap-server hub:9092 --command-config /tmp/admin.properties"
    for user in shop billing audit; do
      ./kafka-configs.sh $B --alter --entity-type users --entity-name $user --add-config "SCRAM-SHA-512=[password=copied-$user]"
    done
    ./kafka-acls.sh $B --add --allow-principal User:shop --producer --topic orders --transactional-id shop
    ./kafka-acls.sh $B --add --allow-principal User:billing --consumer --topic orders --group billing
    ./kafka-acls.sh $B --add --allow-principal User:audit --operation Read --operation DescribeConfigs --topic=pay. --resource-pattern-type prefixed
    ./kafka-acls.sh $B --add --deny-principal User:audit --deny-host 10.0.0.7 --deny-host 10.0.0.8 --topic pay.salaries
    ./kafka-acls.sh $B --add --deny-principal User:billing --operation Delete --topic $LATER
    ./kafka-acls.sh $B --add --allow-principal User:$LATER --operation Read --topic orders
    ./kafka-topics.sh $B --create --if-not-exists --topic orders --partitions 6
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup, namespace: calls}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: setup
        image: apache/kafka:4.1.1
        command: [bash, /setup/setup.sh]
        volumeMounts: [{name: setup, mountPath: /setup}]
      volumes: [{name: setup, configMap: {name: setup}}]
