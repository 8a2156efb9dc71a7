apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: messaging}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      initContainers:
      - name: copy
        image: busybox:1.36
        command: [sh, -c, "cp -rL /source/* /target"]
        volumeMounts:
        - {name: tls, mountPath: /source}
        - {name: work, mountPath: /target}
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        volumeMounts:
        - {name: work, mountPath: /etc/tls}
      volumes:
      - name: tls
        secret: {secretName: tls}
      - name: work
        emptyDir: {}
