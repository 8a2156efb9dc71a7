  # The alert of bundles that keep the provisioner of an earlier release.
  - name: kafka-provisioner
    rules:
      - alert: KafkaChangeNotApplied
        expr: max by (namespace, deployment) (kube_deployment_status_replicas_available{namespace="@namespace@", deployment="@provisioner@"}) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The topics or users of Kafka @cluster@ have not matched Git for 15 minutes"
          description: A change is waiting, held or has failed, or the provisioner is not running. mvn kafka-k3s:status shows the cause.
