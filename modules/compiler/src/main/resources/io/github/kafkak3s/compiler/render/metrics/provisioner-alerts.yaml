  # The provisioner is ready only while the cluster matches kafka.yaml. The metric comes from kube-state-metrics.
  - name: kafka-provisioner
    rules:
      - alert: KafkaChangeNotApplied
        expr: >-
          max by (namespace, deployment) (kube_deployment_status_replicas_available{namespace="@namespace@", deployment="@provisioner@"}) == 0
          or absent(kube_deployment_status_replicas_available{namespace="@namespace@", deployment="@provisioner@"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The topics or users of Kafka @cluster@ have not matched the deployed manifests for 15 minutes"
          description: >-
            A change is waiting, held or has failed, or the provisioner hangs or is missing. mvn kafka-k3s:status shows the cause.
            If it finds none, check that Prometheus scrapes kube-state-metrics.
