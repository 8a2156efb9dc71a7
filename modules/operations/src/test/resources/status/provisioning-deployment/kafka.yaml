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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-provision
  namespace: kafka
  labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}
spec:
  replicas: 1
  template:
    metadata: {labels: {kafka-k3s/provision: "true"}}
    spec:
      initContainers:
        - name: provision
          image: apache/kafka:4.3.1
          command: [/opt/kafka/bin/kafka-run-class.sh, io.github.kafkak3s.provision.Provision]
      containers:
        - name: idle
          image: apache/kafka:4.3.1
          command: [tail, -f, /dev/null]
