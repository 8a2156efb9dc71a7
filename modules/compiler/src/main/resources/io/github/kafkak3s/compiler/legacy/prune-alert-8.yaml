alert: KafkaBackupNotPruned
expr: >-
  time() - max by (namespace, cronjob) (
  kube_cronjob_status_last_successful_time{namespace="@namespace@", cronjob="@prune@"}
  or kube_cronjob_created{namespace="@namespace@", cronjob="@prune@"}) > 259200
for: 15m
labels: {severity: warning}
annotations:
  summary: "The backup repository of Kafka @cluster@ has not been pruned and checked for three days"
  description: Read the log of the last Job of @prune@. The CronJob is suspended while kafka.yaml has restore.
