# Input for "promtool test rules".
rule_files: [rules.yaml]
tests:
  - name: a short outage
    interval: 1m
    input_series:
      - {series: &available 'kube_deployment_status_replicas_available{namespace="kafka", deployment="kafka-provision"}', values: 1x15 0x10 1x5}
      - {series: &access 'kube_pod_container_status_ready{namespace="kafka", pod="kafka-provision-a-1", container="access"}', values: 1x15 0x10 1x5}
    promql_expr_test:
      - expr: &fired count by (alertname) (max_over_time(ALERTS{alertstate="firing", deployment="kafka-provision"}[1h]))
        eval_time: 30m
  - name: a held change
    interval: 1m
    input_series: [{series: *available, values: 0x30}, {series: *access, values: 1x30}]
    promql_expr_test: &warning
      - {expr: *fired, eval_time: 30m, exp_samples: [&change {labels: '{alertname="KafkaChangeNotApplied"}', value: 1}]}
  - name: a failed revocation during a held change
    interval: 1m
    input_series: [{series: *available, values: 0x30}, {series: *access, values: 1x10 0x20}]
    promql_expr_test: &both
      - {expr: *fired, eval_time: 30m, exp_samples: [*change, {labels: '{alertname="KafkaAccessNotEnforced"}', value: 1}]}
  - name: a deleted Deployment
    interval: 1m
    input_series:
      - {series: 'kube_pod_container_status_ready{namespace="kafka", pod="kafka-0", container="kafka"}', values: 1x30}
    promql_expr_test: *both
  - name: an old pod on a lost Kubernetes node
    interval: 1m
    input_series:
      - {series: *available, values: 0x30}
      - {series: *access, values: 1x30}
      - {series: 'kube_pod_deletion_timestamp{namespace="kafka", pod="kafka-provision-a-1"}', values: 1x30}
    promql_expr_test: *both
  - name: no kube-state-metrics
    interval: 1m
    promql_expr_test: *warning
