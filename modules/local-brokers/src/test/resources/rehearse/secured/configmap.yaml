apiVersion: v1
kind: ConfigMap
metadata:
  name: events-config
  namespace: streaming
data:
  events-0.properties: |
    process.roles=broker,controller
    node.id=0
    controller.quorum.voters=0@events-0.events-peers.streaming.svc.cluster.local:9093,1@events-1.events-peers.streaming.svc.cluster.local:9093,2@events-2.events-peers.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=BROKER://:9091,CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=BROKER://events-0.events-peers.streaming.svc.cluster.local:9091,CLIENT://events-0.events-peers.streaming.svc.cluster.local:9092
    listener.security.protocol.map=BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL
    inter.broker.listener.name=BROKER
    log.dirs=/var/lib/kafka/data/log
    num.partitions=3
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    auto.create.topics.enable=false
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    config.providers.dir.param.allowed.paths=/etc/kafka-tls
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/kafka-tls:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/kafka-tls:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/kafka-tls:ca.crt}
    listener.name.broker.ssl.client.auth=required
    listener.name.controller.ssl.client.auth=required
    ssl.principal.mapping.rules=RULE:^CN=([^,]+).*$/$1/,DEFAULT
    sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:kafka-broker;User:admin
  events-1.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=0@events-0.events-peers.streaming.svc.cluster.local:9093,1@events-1.events-peers.streaming.svc.cluster.local:9093,2@events-2.events-peers.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=BROKER://:9091,CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=BROKER://events-1.events-peers.streaming.svc.cluster.local:9091,CLIENT://events-1.events-peers.streaming.svc.cluster.local:9092
    listener.security.protocol.map=BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL
    inter.broker.listener.name=BROKER
    log.dirs=/var/lib/kafka/data/log
    num.partitions=3
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    auto.create.topics.enable=false
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    config.providers.dir.param.allowed.paths=/etc/kafka-tls
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/kafka-tls:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/kafka-tls:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/kafka-tls:ca.crt}
    listener.name.broker.ssl.client.auth=required
    listener.name.controller.ssl.client.auth=required
    ssl.principal.mapping.rules=RULE:^CN=([^,]+).*$/$1/,DEFAULT
    sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:kafka-broker;User:admin
  events-2.properties: |
    process.roles=broker,controller
    node.id=2
    controller.quorum.voters=0@events-0.events-peers.streaming.svc.cluster.local:9093,1@events-1.events-peers.streaming.svc.cluster.local:9093,2@events-2.events-peers.streaming.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=BROKER://:9091,CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=BROKER://events-2.events-peers.streaming.svc.cluster.local:9091,CLIENT://events-2.events-peers.streaming.svc.cluster.local:9092
    listener.security.protocol.map=BROKER:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL
    inter.broker.listener.name=BROKER
    log.dirs=/var/lib/kafka/data/log
    num.partitions=3
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    auto.create.topics.enable=false
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    config.providers.dir.param.allowed.paths=/etc/kafka-tls
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/kafka-tls:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/kafka-tls:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/kafka-tls:ca.crt}
    listener.name.broker.ssl.client.auth=required
    listener.name.controller.ssl.client.auth=required
    ssl.principal.mapping.rules=RULE:^CN=([^,]+).*$/$1/,DEFAULT
    sasl.enabled.mechanisms=SCRAM-SHA-512
    listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    super.users=User:kafka-broker;User:admin
