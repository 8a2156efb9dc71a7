package io.github.kafkak3s.lint;

import io.github.kafkak3s.lint.SettingsCluster.Pool;
import io.github.kafkak3s.lint.SettingsCluster.Quorum;
import java.util.List;

/** Hand-written clusters that Kafka starts with. */
final class SoundClusters {
  static final String STORE_PASSWORD = "k8Tq2mVx7c";

  private static final String COMMON = """
      node.id=$(INDEX)
      controller.listener.names=CONTROLLER
      log.dirs=/var/lib/kafka/data/log
      """;

  private static final String VOTERS = """
      controller.quorum.voters=0@kafka-0.kafka.events.svc.cluster.local:9093,\
      1@kafka-1.kafka.events.svc.cluster.local:9093,2@kafka-2.kafka.events.svc.cluster.local:9093
      """;

  private static final String ONE_NODE = """
      process.roles=broker,controller
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      advertised.listeners=PLAINTEXT://$(POD).kafka.events.svc.cluster.local:9092
      offsets.topic.replication.factor=1
      """;

  private static final String COMBINED = """
      process.roles=broker,controller
      listeners=CLIENT://:9092,CONTROLLER://:9093,PEERS://:9094
      advertised.listeners=CLIENT://$(POD).kafka.events.svc.cluster.local:9092,\
      PEERS://$(POD).kafka.events.svc.cluster.local:9094
      listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT,PEERS:PLAINTEXT
      inter.broker.listener.name=PEERS
      default.replication.factor=3
      min.insync.replicas=2
      auto.create.topics.enable=false
      log.cleanup.policy=delete
      compression.type=producer
      group.consumer.session.timeout.ms=120000
      group.consumer.max.session.timeout.ms=120000
      """;

  private static final String CONTROLLER = """
      process.roles=controller
      listeners=CONTROLLER://:9093
      listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      """;

  private static final String BROKER = """
      process.roles=broker
      listeners=PLAINTEXT://:9092
      advertised.listeners=PLAINTEXT://$(POD).broker.events.svc.cluster.local:9092
      listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      security.inter.broker.protocol=PLAINTEXT
      """;

  private static final String SECURED = """
      process.roles=broker,controller
      controller.quorum.voters=0@localhost:9093
      listeners=CLIENT://:9092,CONTROLLER://:9093,PEERS://:9094
      advertised.listeners=CLIENT://$(POD).kafka.events.svc.cluster.local:9092,\
      PEERS://$(POD).kafka.events.svc.cluster.local:9094
      listener.security.protocol.map=CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT,PEERS:SASL_PLAINTEXT
      inter.broker.listener.name=PEERS
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
      listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512
      listener.name.client.scram-sha-512.sasl.jaas.config=\
      org.apache.kafka.common.security.scram.ScramLoginModule required;
      listener.name.peers.plain.sasl.jaas.config=\
      org.apache.kafka.common.security.plain.PlainLoginModule required \
      username="kafka" password="r4Hn9sLw3e" user_kafka="r4Hn9sLw3e";
      ssl.keystore.type=PKCS12
      ssl.keystore.location=%s/keystore.p12
      ssl.keystore.password=%s
      ssl.client.auth=none
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      super.users=User:kafka;User:ANONYMOUS
      offsets.topic.replication.factor=1
      """.formatted(SettingsCluster.SECRETS, STORE_PASSWORD);

  private static final String ZOOKEEPER = """
      broker.id=$(INDEX)
      zookeeper.connect=zookeeper.example.com:2181
      listeners=PLAINTEXT://:9092
      advertised.listeners=PLAINTEXT://$(POD).kafka.events.svc.cluster.local:9092
      log.dirs=/var/lib/kafka/data/log
      """;

  static final List<SettingsCluster> ALL = List.of(
      onePool(
          "one node",
          Quorum.STATIC,
          1,
          COMMON + ONE_NODE + "controller.quorum.voters=0@localhost:9093"),
      onePool("combined roles", Quorum.STATIC, 3, COMMON + VOTERS + COMBINED),
      new SettingsCluster(
          "dedicated roles",
          Quorum.STATIC,
          List.of(
              Pool.of("kafka", 3, 0, COMMON + VOTERS + CONTROLLER),
              Pool.of("broker", 3, 10, COMMON + VOTERS + BROKER))),
      onePool("secured", Quorum.STATIC, 1, COMMON + SECURED),
      onePool(
          "dynamic quorum",
          Quorum.DYNAMIC,
          1,
          COMMON + ONE_NODE
              + "controller.quorum.bootstrap.servers=kafka-0.kafka.events.svc.cluster.local:9093"),
      onePool("ZooKeeper", Quorum.ZOOKEEPER, 3, ZOOKEEPER));

  private SoundClusters() {}

  private static SettingsCluster onePool(
      String name, Quorum quorum, int replicas, String settings) {
    return new SettingsCluster(name, quorum, List.of(Pool.of("kafka", replicas, 0, settings)));
  }
}
