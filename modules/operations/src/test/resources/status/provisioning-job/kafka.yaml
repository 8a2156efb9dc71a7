apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: kafka
  labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}
spec:
  replicas: 3
  template:
    spec:
      containers: [{name: kafka, image: "apache/kafka:4.3.1"}]
      volumes: []
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-provision-0
  namespace: kafka
  labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}
spec:
  template:
    spec:
      containers: [{name: provision, image: "apache/kafka:4.3.1"}]
      volumes: [{name: config, configMap: {name: kafka-provision-0}}]
