apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    labels: {app: bus, apps.kubernetes.io/pod-index: "0", controller-revision-hash: bus-57d9c8}
    managedFields:
    - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:metadata": {"f:labels": {".": {}}}}, manager: k3s}
    name: bus-0
    namespace: plant
    ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: bus}]
    resourceVersion: "4711"
  spec:
    containers:
    - {name: kafka, image: apache/kafka:4.1.0, volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]}
    nodeName: node-1
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-bus-0}}]
  status: {phase: Running, podIP: 10.42.0.17}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
    generation: 3
    name: bus
    namespace: plant
  spec:
    replicas: 1
    selector: {matchLabels: {app: bus}}
    serviceName: bus
    template:
      metadata:
        annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-02", sidecar.istio.io/inject: "false"}
        labels: {app: bus}
      spec:
        affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}
        containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
          - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
          - {name: KAFKA_NODE_ID, value: "0"}
          - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
          - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
          - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
          - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@localhost:9093"}
          - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}
          - {name: KAFKA_LOG_RETENTION_HOURS, value: "72"}
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
        dnsPolicy: ClusterFirst
        initContainers:
        - {name: owner, image: busybox, command: [sh, -c, "chown -R 1000 /data"]}
        - {name: plugins, image: curlimages/curl, command: [curl, -o, /plugins/reporter.jar, "http://files.lan/reporter.jar"]}
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}, volumeMode: Filesystem}
      status: {phase: Pending}
  status: {availableReplicas: 1, replicas: 1}
kind: List
metadata: {resourceVersion: ""}
