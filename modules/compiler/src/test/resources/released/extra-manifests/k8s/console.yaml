apiVersion: apps/v1
kind: Deployment
metadata:
  name: console
  namespace: kafka
spec:
  replicas: 1
  selector:
    matchLabels:
      app: console
  template:
    metadata:
      labels:
        app: console
    spec:
      containers:
        - name: console
          image: example/console:1.2
---
apiVersion: v1
kind: Service
metadata:
  name: console
  namespace: kafka
spec:
  selector:
    app: console
  ports:
    - port: 80
      targetPort: 8080
      protocol: TCP
