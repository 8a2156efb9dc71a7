rule_files: [rules.yaml]
tests:
  - name: a heap that stays full fires, and a peak does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_heap_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 40x5 90x20}
      - {series: 'kafka_node_heap_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 100x90}
      - {series: 'kafka_node_heap_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 40x9 90x3 40x20}
      - {series: 'kafka_node_heap_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 100x90}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 8m
        exp_samples: []
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="KafkaHeapAlmostFull", pod="kafka-0"}', value: 1}
  - name: a growing disk fires early, and a disk at its retention limit does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_disk_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 20+1x80}
      - {series: 'kafka_node_disk_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 100x90}
      - {series: 'kafka_node_disk_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 80x90}
      - {series: 'kafka_node_disk_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 100x90}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="KafkaDiskFillingUp", pod="kafka-0"}', value: 1}
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 68m
        exp_samples:
          - {labels: '{alertname="KafkaDiskFillingUp", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-0"}', value: 1}
  - name: missing metrics fire
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="KafkaUsageNotMonitored"}', value: 1}
  - name: a hung disk keeps firing after its agent has stopped, and one slow write does not fire
    interval: 1m
    input_series:
      - {series: 'kafka_node_disk_wait_seconds{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 0 0 45 stale}
      - {series: 'kafka_node_disk_wait_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 0 4 0x20}
      - {series: 'kafka_node_disk_sync_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 0 4 0x20}
      - {series: 'kafka_node_disk_sync_seconds{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 2x20}
      - {series: 'kafka_node_producer_id_expiration_seconds{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 1350x20}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Disk|Producer).*"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="KafkaDiskHung", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaDiskSlow", pod="kafka-2"}', value: 1}
          - {labels: '{alertname="KafkaProducerIdsExpireEarly", pod="kafka-2"}', value: 1}
