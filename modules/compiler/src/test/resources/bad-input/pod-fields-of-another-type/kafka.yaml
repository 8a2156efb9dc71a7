apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 10Gi}
      hostAliases:
        - {ip: 192.0.2.7, hostname: [ldap]}
        - {ip: 192.0.2.8, hostnames: ldap}
      topologySpreadConstraints:
        - maxSkew: one
          topologyKey: {zone: a}
          whenUnsatisfiable: ScheduleAnyway
