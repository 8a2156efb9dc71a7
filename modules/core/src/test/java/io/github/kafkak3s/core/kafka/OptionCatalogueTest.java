package io.github.kafkak3s.core.kafka;

import static io.github.kafkak3s.core.kafka.OptionScope.BROKER;
import static io.github.kafkak3s.core.kafka.OptionScope.GROUP;
import static io.github.kafkak3s.core.kafka.OptionScope.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.KafkaOption.Type;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionCatalogueTest {
  private static OptionCatalogue catalogueFor(String version) {
    return OptionCatalogue.of(KafkaReleases.find(version).orElseThrow());
  }

  @Test
  void everyReleaseHasSortedCatalogue() {
    for (KafkaRelease release : KafkaReleases.all()) {
      OptionCatalogue catalogue = OptionCatalogue.of(release);
      assertTrue(catalogue.names(BROKER).size() > 300, release.version());
      assertTrue(catalogue.names(TOPIC).size() > 30, release.version());
      assertEquals(
          release.isAtLeast(Threshold.LOG4J2),
          catalogue.names(GROUP).size() > 3,
          release.version());
      assertEquals(
          release.isAtLeast(Threshold.SHARE_GROUPS),
          catalogue
              .findBrokerProperty("share.coordinator.state.topic.replication.factor")
              .isPresent(),
          release.version());
      for (OptionScope kind : OptionScope.values()) {
        assertEquals(
            catalogue.names(kind).stream().sorted().toList(), List.copyOf(catalogue.names(kind)));
      }
    }
  }

  /**
   * Kafka validates its own defaults, so a rejected default means that a constraint was extracted
   * incorrectly.
   */
  @Test
  void acceptsEveryDefault() {
    for (KafkaRelease release : KafkaReleases.all()) {
      OptionCatalogue catalogue = OptionCatalogue.of(release);
      for (OptionScope kind : OptionScope.values()) {
        for (KafkaOption option : catalogue.options(kind)) {
          assertEquals(
              Optional.empty(),
              option.defaultValue().flatMap(option::findProblem),
              release.version() + " " + option);
        }
      }
    }
  }

  @Test
  void exposesTypeDefaultAndBrokerName() {
    KafkaOption option =
        catalogueFor("4.3.1").findBrokerProperty("min.insync.replicas").orElseThrow();
    assertEquals(Type.INT, option.type());
    assertEquals(Optional.of("1"), option.defaultValue());
    assertFalse(option.isPassword());
    assertTrue(catalogueFor("4.3.1")
        .findBrokerProperty("ssl.keystore.password")
        .orElseThrow()
        .isPassword());
    assertEquals(
        Optional.of("log.retention.ms"),
        catalogueFor("4.3.1")
            .findProperty(TOPIC, "retention.ms")
            .orElseThrow()
            .brokerPropertyName());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "num.partitions | many | `\"many\" is not a whole number`",
        "num.partitions | 1.5 | `\"1.5\" is not a whole number`",
        "num.partitions | 3000000000 | `\"3000000000\" is too large`",
        "num.partitions | 0 | `\"0\" is out of range: at least 1`",
        "log.cleaner.io.buffer.load.factor | x | `\"x\" is not a number`",
        "compression.gzip.level | 0 | `\"0\" is out of range: -1 or 1 to 9`",
        "compression.lz4.level | 18 | `\"18\" is out of range: 1 to 17`",
        "auto.create.topics.enable | yes | `\"yes\" is neither true nor false`",
        "log.message.timestamp.type | now | `\"now\" is not one of CreateTime, LogAppendTime`",
        "process.roles | brokr | `\"brokr\" is not one of broker, controller`",
        "process.roles | `` | `the list is empty`",
        "log.dirs | /a,,/b | `the list has an empty entry`",
        "controller.quorum.voters | kafka-0:9093 | `\"kafka-0:9093\" is not of the form id@host:port`",
        "controller.quorum.bootstrap.servers | kafka | `\"kafka\" is not of the form host:port`",
        "remote.log.storage.manager.impl.prefix | ` ` | `the value is empty`",
        "authorizer.class.name | `` | ``",
        "principal.builder.class | `` | `the name of a class is missing`"
      })
  void explainsInvalidValues(String name, String value, String problem) {
    KafkaOption option = catalogueFor("4.3.1").findBrokerProperty(name).orElseThrow();
    assertEquals(problem, option.findProblem(value).orElse(""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "num.partitions | ` 12 `",
        "num.partitions | +3",
        "auto.create.topics.enable | FALSE",
        "group.consumer.migration.policy | upgrade",
        "process.roles | broker , controller",
        "node.id | 10${env:NODE_ID}",
        "num.partitions | ${file:/p:key}",
        "principal.builder.class | com.example.Builder"
      })
  void acceptsValidValues(String name, String value) {
    assertEquals(
        Optional.empty(),
        catalogueFor("4.3.1").findBrokerProperty(name).orElseThrow().findProblem(value));
  }

  @Test
  void rejectsVariableWithoutProvider() {
    assertTrue(catalogueFor("4.3.1")
        .findBrokerProperty("node.id")
        .orElseThrow()
        .findProblem("${NODE_ID}")
        .isPresent());
  }

  @Test
  void sanitizesAndTruncatesQuotedValues() {
    KafkaOption option = catalogueFor("4.3.1").findBrokerProperty("node.id").orElseThrow();
    String problem = option.findProblem("a\n\u001b" + "x".repeat(100_000)).orElseThrow();
    assertTrue(problem.startsWith("\"a??xxx") && problem.length() < 100, problem);
  }

  @Test
  void validatesValuesPerKafkaRelease() {
    String empty = "a,,b";
    assertEquals(
        Optional.empty(),
        catalogueFor("4.1.2").findBrokerProperty("log.dirs").orElseThrow().findProblem(empty));
    assertTrue(catalogueFor("4.2.2")
        .findBrokerProperty("log.dirs")
        .orElseThrow()
        .findProblem(empty)
        .isPresent());
    KafkaOption version = catalogueFor("3.9.2")
        .findBrokerProperty("inter.broker.protocol.version")
        .orElseThrow();
    assertEquals(Optional.empty(), version.findProblem("3.9.1"));
    assertEquals(Optional.empty(), version.findProblem("3.9-IV0"));
    assertTrue(version.findProblem("4.7").isPresent());
  }

  @Test
  void validatesGroupAndTopicProperties() {
    KafkaOption reset =
        catalogueFor("4.3.1").findProperty(GROUP, "share.auto.offset.reset").orElseThrow();
    assertEquals(Optional.empty(), reset.findProblem("by_duration:PT1H"));
    assertTrue(reset.findProblem("by_duration:-PT1H").isPresent());
    assertTrue(reset.findProblem("none").isPresent());
    KafkaOption throttled = catalogueFor("4.3.1")
        .findProperty(TOPIC, "leader.replication.throttled.replicas")
        .orElseThrow();
    assertEquals(Optional.empty(), throttled.findProblem("*"));
    assertEquals(Optional.empty(), throttled.findProblem("0:1,1:2"));
    assertTrue(throttled.findProblem("0:a").isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "4.3.1 | min.insync.replicas | KNOWN | `` | ``",
        "4.3.1 | zookeeper.connect | REMOVED | zookeeper.connect was removed in Kafka 4.0.0 | remove this setting, because KRaft does not use ZooKeeper",
        "4.3.1 | inter.broker.protocol.version | REMOVED | inter.broker.protocol.version was removed in Kafka 4.0.0 | remove this setting, because the cluster's metadata version has replaced it",
        "4.3.1 | group.share.enable | REMOVED | group.share.enable was removed in Kafka 4.3.0 | remove this setting, because the feature share.version has replaced it",
        "4.2.2 | group.share.enable | KNOWN | `` | ``",
        "4.3.1 | advertised.host.name | REMOVED | advertised.host.name was removed in Kafka 3.0 | use advertised.listeners",
        "3.9.2 | zookeeper.connect | WITHOUT_EFFECT | zookeeper.connect is for clusters with ZooKeeper and has no effect in a KRaft cluster | remove this setting, because KRaft does not use ZooKeeper",
        "4.2.2 | cordoned.log.dirs | LATER | Kafka 4.2.2 does not have the setting cordoned.log.dirs. Kafka 4.3.0 has it | ``",
        "4.3.1 | max.decompressed.message.bytes | LATER | Kafka 4.3.1 does not have the setting max.decompressed.message.bytes. Kafka 4.3.2 has it | ``",
        "4.2.2 | max.decompressed.message.bytes | KNOWN | `` | ``",
        "4.3.99 | max.decompressed.message.bytes | KNOWN | `` | ``",
        "4.3.99 | log.remote.copy.lag.ms | OUTSIDE | `` | ``",
        "4.3.99 | brand.new.option | OUTSIDE | `` | ``",
        "4.3.99 | min.insync.replica | UNKNOWN | Kafka 4.3.99 has no setting min.insync.replica | `did you mean \"min.insync.replicas\"?`",
        "4.3.99 | zookeeper.connect | REMOVED | zookeeper.connect was removed in Kafka 4.0.0 | remove this setting, because KRaft does not use ZooKeeper",
        "4.3.1 | retention.ms | MISPLACED | retention.ms is a setting of topics, not of Kafka nodes | use log.retention.ms",
        "4.3.1 | cleanup.policy | MISPLACED | cleanup.policy is a setting of topics, not of Kafka nodes | use log.cleanup.policy",
        "4.3.1 | consumer.session.timeout.ms | MISPLACED | consumer.session.timeout.ms is a setting of groups, not of Kafka nodes | ``",
        "4.3.1 | acks | MISPLACED | acks is a setting of clients (producer), not of Kafka nodes | ``",
        "4.3.1 | bootstrap.servers | MISPLACED | bootstrap.servers is a setting of clients (admin, consumer, producer), not of Kafka nodes | ``",
        "4.3.1 | log4j.rootLogger | MISPLACED | log4j.rootLogger is a setting of the logging configuration, not of Kafka nodes | ``",
        "4.3.1 | plain.sasl.jaas.config | MISPLACED | plain.sasl.jaas.config is a setting of one listener, not of Kafka nodes | use listener.name.<listener>.plain.sasl.jaas.config",
        "4.3.1 | min.insync.replica | UNKNOWN | Kafka 4.3.1 has no setting min.insync.replica | `did you mean \"min.insync.replicas\"?`",
        "4.3.1 | zzz | UNKNOWN | Kafka 4.3.1 has no setting zzz | ``",
        "4.3.1 | config.providers | KNOWN | `` | ``",
        "4.1.2 | config.providers | OUTSIDE | `` | ``",
        "4.3.1 | config.providers.env.class | OUTSIDE | `` | ``",
        "4.3.1 | super.users | OUTSIDE | `` | ``",
        "4.3.1 | rsm.config.chunk.size | OUTSIDE | `` | ``",
        "4.3.1 | metrics.jmx.include | OUTSIDE | `` | ``",
        "4.3.1 | listener.name.client.ssl.keystore.type | KNOWN | `` | ``",
        "4.3.1 | listener.name.client.scram-sha-512.sasl.jaas.config | KNOWN | `` | ``",
        "4.3.1 | listener.name.client.oauthbearer.connections.max.reauth.ms | KNOWN | `` | ``",
        "4.3.1 | listener.name.client.ssl.keystore.typ | UNKNOWN | Kafka 4.3.1 does not know ssl.keystore.typ as a listener setting | `did you mean \"ssl.keystore.type\"?`",
        "4.3.1 | listener.name.client.plain.sasl.jas.config | UNKNOWN | Kafka 4.3.1 does not know sasl.jas.config as a listener setting | `did you mean \"sasl.jaas.config\"?`",
        "4.3.1 | listener.name.client | UNKNOWN | the property name is missing after the listener name | write listener.name.<listener>.<option>",
        "4.3.1 | listener.name.client.acme.key | OUTSIDE | `` | ``"
      })
  void classifiesBrokerProperties(
      String version, String name, Status status, String message, String help) {
    OptionStatus found = catalogueFor(version).status(BROKER, name, Map.of());
    assertEquals(status, found.status());
    assertEquals(message, found.message());
    assertEquals(help, found.help());
    assertEquals(
        status == Status.KNOWN || status == Status.WITHOUT_EFFECT,
        found.option().isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "retention.ms | KNOWN | `` | ``",
        "log.retention.ms | MISPLACED | log.retention.ms is a setting of Kafka nodes, not of topics | use retention.ms",
        "num.partitions | MISPLACED | num.partitions is a setting of Kafka nodes, not of topics | ``",
        "retention.mss | UNKNOWN | Kafka 4.3.1 has no setting retention.mss | `did you mean \"retention.ms\"?`",
        "message.format.version | REMOVED | message.format.version was removed in Kafka 4.0.0 | remove this setting, because records are always written in the newest format"
      })
  void classifiesTopicProperties(String name, Status status, String message, String help) {
    OptionStatus found = catalogueFor("4.3.1").status(TOPIC, name, Map.of());
    assertEquals(
        List.of(status, message, help), List.of(found.status(), found.message(), found.help()));
  }

  @Test
  void validatesPerListenerValues() {
    OptionStatus found =
        catalogueFor("4.3.1").status(BROKER, "listener.name.client.ssl.client.auth", Map.of());
    assertTrue(found.option().orElseThrow().findProblem("maybe").isPresent());
  }

  @Test
  void acceptsPropertiesOfThirdPartyPlugins() {
    Map<String, String> file = Map.of("metric.reporters", "com.example.Reporter");
    Map<String, String> ownOnly =
        Map.of("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter");
    OptionCatalogue catalogue = catalogueFor("4.3.1");
    assertEquals(
        Status.OUTSIDE, catalogue.status(BROKER, "example.interval.ms", file).status());
    assertEquals(
        Status.UNKNOWN, catalogue.status(BROKER, "example.interval.ms", ownOnly).status());
    assertEquals(
        Status.UNKNOWN, catalogue.status(BROKER, "min.insync.replica", file).status());
    assertEquals(
        Status.OUTSIDE,
        catalogue
            .status(
                BROKER, "x.y", Map.of("listener.name.a.principal.builder.class", "com.example.B"))
            .status());
    assertEquals(
        Status.OUTSIDE,
        catalogue
            .status(
                BROKER, "tier.bucket", Map.of("remote.log.storage.manager.impl.prefix", "tier."))
            .status());
  }

  @ParameterizedTest
  @CsvSource({
    "${env:X}, true",
    "a${file:/p:key}b, true",
    "${:}, true",
    "${a ${b:c}, true",
    "${a}${b:c}, true",
    "${a}:{b}, false",
    "${a}, false",
    "a:b}, false",
    "${a:b, false",
    "$, false"
  })
  void detectsConfigProviderReferences(String value, boolean hasReference) {
    assertEquals(hasReference, ProviderReference.containsReference(value));
  }

  @Test
  void loadsEachReleaseOnce() {
    for (KafkaRelease release : KafkaReleases.all()) {
      OptionCatalogue first = new OptionCatalogues().of(release);
      assertEquals(release, first.release());
      assertSame(first, new OptionCatalogues().of(release));
    }
  }
}
