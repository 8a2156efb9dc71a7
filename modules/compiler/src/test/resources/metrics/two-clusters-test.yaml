rule_files: [staging.yaml, production.yaml]
tests:
  - name: the same failure in two clusters gives two alerts
    interval: 1m
    input_series:
      - {series: 'kafka_node_writes_rejected{kafka_cluster="staging/kafka", pod="kafka-0"}', values: 1x70}
      - {series: 'kafka_node_writes_rejected{kafka_cluster="production/kafka", pod="kafka-0"}', values: 1x70}
    promql_expr_test:
      - expr: >-
          count by (kafka_cluster, namespace)
          (ALERTS{alertstate="firing", alertname=~"Kafka(WritesRejected|Unwatched|ChangeNotApplied|BackupNotMonitored)"})
        eval_time: 65m
        exp_samples:
          - {labels: '{kafka_cluster="staging/kafka", namespace="staging"}', value: 4}
          - {labels: '{kafka_cluster="production/kafka", namespace="production"}', value: 4}
