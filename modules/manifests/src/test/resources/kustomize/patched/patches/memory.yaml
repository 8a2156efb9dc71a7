apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      tolerations: [{key: b}]
      initContainers: [{name: first, image: busybox}]
      containers:
      - name: exporter
        image: exporter
      - name: kafka
        args: [three]
        resources: {limits: {memory: 1Gi}}
        ports: [{containerPort: 9093, name: controller}]
        env: [{name: B, value: "3"}, {name: D, value: "4"}, {name: A, $patch: delete}]
        envFrom: [{configMapRef: {name: other}}]
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes:
      - {name: tmp, emptyDir: {medium: Memory}}
