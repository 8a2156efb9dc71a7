apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  listeners:
    NO_PORT: {port: 9101, for: clients, expose: {type: NodePort, host: k3s.lan}}
    LOW_PORT: {port: 9102, for: clients, expose: {type: NodePort, host: k3s.lan, port: 9102}}
    A: {port: 9103, for: clients, expose: {type: NodePort, host: k3s.lan, port: 31090}}
    B: {port: 9104, for: clients, expose: {type: NodePort, host: k3s.lan, port: 31093}}
    PLAIN: {port: 9105, for: clients, expose: {type: Traefik, host: kafka.example.com}}
    ADDRESS: {port: 9106, for: clients, expose: {type: Traefik, host: 192.0.2.1}}
    QUORUM: {port: 9107, for: controllers, expose: {type: LoadBalancer, host: k3s.lan}}
    ROUTE: {port: 9108, for: clients, expose: {type: TLSRoute, host: kafka.example.com}}
    NO_ROUTE: {port: 9109, for: clients, expose: {type: LoadBalancer, host: k3s.lan, gateway: {name: edge}}}
