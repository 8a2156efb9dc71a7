apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      priorityClassName: data
      serviceAccountName: kafka
      imagePullSecrets: [{name: registry}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app: kafka}}
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        labelSelector: {matchLabels: {app: kafka}}
      initContainers: [{name: wait, image: "busybox:1.36"}]
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        envFrom: [{configMapRef: {name: env}}]
        env: [{name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}]
      - {name: exporter, image: "registry.example.org:5000/exporter:1"}
      volumes:
      - {name: env, configMap: {name: env}}
      - {name: registry, projected: {sources: [{secret: {name: registry}}]}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: disks, resources: {requests: {storage: 1Gi}}}
