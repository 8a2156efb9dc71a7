# These alerts use the CronJob metrics of kube-state-metrics. A CronJob that has never succeeded counts from its creation.
groups:
  - name: kafka-backup
    rules:
      - alert: KafkaBackupOverdue
        expr: >-
          time() - max by (namespace, cronjob) (
          kube_cronjob_status_last_successful_time{namespace="@namespace@", cronjob=~"@backups@"} < time() + 900
          or kube_cronjob_created{namespace="@namespace@", cronjob=~"@backups@"}) > @seconds@
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cronjob }} of Kafka @cluster@ has not succeeded for {{ $value | humanizeDuration }}"
          description: Newer records may be in no backup. mvn kafka-k3s:status shows the error and the restore points.
      - alert: KafkaBackupNotMonitored
        expr: absent(kube_cronjob_created{namespace="@namespace@", cronjob=~"@backups@"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Prometheus has no metrics about the backups of Kafka @cluster@"
          description: The backup CronJobs were deleted, or Prometheus does not scrape kube-state-metrics.
      - alert: KafkaBackupNotPruned
        expr: >-
          time() - max by (namespace, cronjob) (
          kube_cronjob_status_last_successful_time{namespace="@namespace@", cronjob="@prune@"} < time() + 900
          or kube_cronjob_created{namespace="@namespace@", cronjob="@prune@"}) > 129600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The backup repository of Kafka @cluster@ has not been pruned for 36 hours"
          description: Pruning fails or hangs, or kafka.yaml still has restore. mvn kafka-k3s:status shows the cause.
      - alert: KafkaBackupNotVerified
        # The last scheduled run has ended without success, or no run has succeeded for two days.
        expr: >-
          (max by (namespace, cronjob) (kube_cronjob_status_last_schedule_time{namespace="@namespace@", cronjob="@verify@"})
          > max by (namespace, cronjob) (
          kube_cronjob_status_last_successful_time{namespace="@namespace@", cronjob="@verify@"} < time() + 900
          or kube_cronjob_created{namespace="@namespace@", cronjob="@verify@"})
          and on (namespace, cronjob) kube_cronjob_status_active == 0)
          or time() - max by (namespace, cronjob) (
          kube_cronjob_status_last_successful_time{namespace="@namespace@", cronjob="@verify@"} < time() + 900
          or kube_cronjob_created{namespace="@namespace@", cronjob="@verify@"}) > 172800
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The verification of the backups of Kafka @cluster@ has failed or does not run"
          description: The repository may be damaged. mvn kafka-k3s:status shows the cause.
