apiVersion: batch/v1
kind: CronJob
metadata: {name: client}
spec:
  schedule: "0 4 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: client, image: apache/kafka, envFrom: [{configMapRef: {name: env}}]}
