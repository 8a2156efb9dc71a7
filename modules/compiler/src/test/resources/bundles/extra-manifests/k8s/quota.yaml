# Kept beside kafka.yaml, copied into the bundle.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: kafka
  namespace: kafka
spec:
  hard:
    pods: "10"
