rule_files: [rules.yaml]
evaluation_interval: 5m
tests:
  - name: a success in the future silences no alert
    interval: 5m
    input_series:
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-0-backup"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-0-backup"}', values: 2592000x600}
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-prune"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-prune"}', values: 2592000x600}
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-verify"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-verify"}', values: 2592000x600}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 49h
        exp_samples:
          - {labels: '{alertname="KafkaBackupOverdue"}', value: 1}
          - {labels: '{alertname="KafkaBackupNotPruned"}', value: 1}
          - {labels: '{alertname="KafkaBackupNotVerified"}', value: 1}
  - name: a clock that is a minute ahead fires no alert
    interval: 5m
    input_series:
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-0-backup"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-0-backup"}', values: 60+300x600}
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-prune"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-prune"}', values: 60+300x600}
      - {series: 'kube_cronjob_created{namespace="kafka", cronjob="kafka-verify"}', values: 0x600}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="kafka", cronjob="kafka-verify"}', values: 60+300x600}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 49h
        exp_samples: []
