apiVersion: kafka-k3s/v1
