# Brokers are connected by a protocol instead of a listener's name, as many files for ZooKeeper had it.
apiVersion: v1
kind: Service
metadata: {name: broker, namespace: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: broker}
  ports:
    - {name: clients, port: 9092}
    - {name: brokers, port: 9093}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: shop}
spec:
  serviceName: broker
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.1
          command:
            - sh
            - -c
            - |
              export KAFKA_NODE_ID=${HOSTNAME##*-}
              export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME.broker.shop.svc.cluster.local:9092,SASL_PLAINTEXT://$HOSTNAME.broker.shop.svc.cluster.local:9093
              exec /etc/kafka/docker/run
          env:
            - {name: CLUSTER_ID, value: kq3Zb1T1QTmLxbkqVwGYcw}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093,CONTROLLER://:9094"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_SECURITY_INTER_BROKER_PROTOCOL, value: SASL_PLAINTEXT}
            - {name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
            - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
            - name: KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG
              valueFrom: {secretKeyRef: {name: broker-login, key: jaas}}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@broker-0.broker.shop.svc.cluster.local:9094,1@broker-1.broker.shop.svc.cluster.local:9094,2@broker-2.broker.shop.svc.cluster.local:9094"}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data}
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
