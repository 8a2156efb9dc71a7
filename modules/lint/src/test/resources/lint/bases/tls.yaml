apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: kt}
spec:
  secretName: kt
  issuerRef: {name: ca}
  dnsNames: ["*.peers.prod.svc.cluster.local"]
---
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kk}, ports: [{name: k, port: 9092}, {name: c, port: 9093}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kk}
spec:
  serviceName: peers
  podManagementPolicy: Parallel
  replicas: 3
  selector: {matchLabels: {app: kk}}
  template:
    metadata: {labels: {app: kk}}
    spec:
      enableServiceLinks: false
      securityContext: {fsGroup: 1000}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kk}}}]}}
      containers:
        - name: kafka
          image: apache/kafka:4.1.1
          env:
            - {name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CLUSTER_ID, value: aB3dE5gH7jK9mN1pQ3sT5g}
            - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "TLS://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "TLS:SSL,CONTROLLER:SSL"}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: TLS}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "TLS://$(POD).peers.$(NS).svc.cluster.local:9092"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kk-0.peers.prod.svc.cluster.local:9093,1@kk-1.peers.prod.svc.cluster.local:9093,2@kk-2.peers.prod.svc.cluster.local:9093"}
            - {name: KAFKA_SSL_KEYSTORE_TYPE, value: PEM}
            - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /tls/k.pem}
            - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
            - {name: KAFKA_LOG_DIRS, value: /data/kafka}
          readinessProbe: {tcpSocket: {port: 9092}}
          volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
      volumes: [{name: tls, secret: {secretName: kt}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kk}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: kk}}}
