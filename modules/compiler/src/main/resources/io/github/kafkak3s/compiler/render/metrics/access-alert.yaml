      # A pod on a lost Kubernetes node keeps its last container status. KafkaChangeNotApplied reports missing metrics.
      - alert: KafkaAccessNotEnforced
        expr: >-
          max by (namespace) (kube_pod_container_status_ready{namespace="@namespace@"})
          unless on (namespace) (
          kube_pod_container_status_ready{namespace="@namespace@", pod=~"@pods@", container="access"} == 1
          unless on (namespace, pod) kube_pod_deletion_timestamp)
        for: 15m
        labels: {severity: critical, deployment: "@provisioner@"}
        annotations:
          summary: "Kafka @cluster@ may grant access that the deployed manifests have revoked"
          description: A revocation has failed, or the provisioner has not compared users for 15 minutes. mvn kafka-k3s:status shows the cause.
