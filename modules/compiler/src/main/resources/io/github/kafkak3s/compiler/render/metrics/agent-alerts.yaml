  - name: kafka-agent
    rules:
      - alert: KafkaAgentFailing
        expr: max by (pod, part) (kafka_node_agent_failures{kafka_cluster="@cluster@"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The agent's task or hook {{ $labels.part }} does not work in {{ $labels.pod }} of Kafka @cluster@"
          description: A protection may be off. Run mvn kafka-k3s:status, and fix its first problem first.
