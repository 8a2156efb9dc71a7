apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: kafka}
