apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
spec:
  template:
    spec:
      containers:
        - name: kafka
          resources:
            requests: {memory: 2Gi}
            limits: {memory: 2Gi}
