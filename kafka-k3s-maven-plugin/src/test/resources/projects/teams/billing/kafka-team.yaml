apiVersion: kafka-k3s/v1
kind: KafkaTeam
spec:
  topics:
    billing.invoices: {config: {retention.ms: forever, retention.bytes: unlimited}}
  users:
    billing: {reads: [orders.placed], writes: [billing.*]}
