package io.github.kafkak3s.access;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Tries operations with one set of credentials. Any error other than a refusal is thrown. */
final class ProbingClient implements AutoCloseable {
  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;

  ProbingClient(Properties credentials) {
    Properties config = new Properties();
    config.putAll(credentials);
    config.putAll(Map.of(
        "retry.backoff.ms",
        "10",
        "enable.idempotence",
        "false",
        "fetch.max.wait.ms",
        "10",
        "auto.offset.reset",
        "earliest",
        "metric.reporters",
        "",
        "enable.metrics.push",
        "false"));
    admin = Admin.create(config);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  /**
   * Returns the attempts that succeed.
   *
   * @param superUser creates and deletes the scratch topics if this client cannot
   */
  List<Attempt> tryAll(ProbingClient superUser) throws Exception {
    List<Attempt> successes = new ArrayList<>();
    for (Attempt attempt : Attempt.all()) {
      try {
        perform(attempt);
        successes.add(attempt);
      } catch (ExecutionException | AuthorizationException | AuthenticationException e) {
        Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
        if (cause instanceof AuthenticationException) {
          break;
        }
        if (!(cause instanceof AuthorizationException)) {
          throw new AssertionError(attempt.toString(), e);
        }
        if (Set.of("create", "delete").contains(attempt.operation())) {
          superUser.perform(attempt);
        }
      }
    }
    return successes;
  }

  void perform(Attempt attempt) throws ExecutionException, InterruptedException {
    String name = attempt.name();
    switch (attempt.operation() + " " + attempt.resource()) {
      case "read topic" -> read(name);
      case "write topic" -> producer.send(new ProducerRecord<>(name, "record")).get();
      case "create topic" ->
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
      case "delete topic" -> admin.deleteTopics(List.of(name)).all().get();
      case "alter topic" ->
        admin
            .createPartitions(
                Map.of(name, NewPartitions.increaseTo(2)),
                new CreatePartitionsOptions().validateOnly(true))
            .all()
            .get();
      case "alter-configs topic" -> alterConfig(name);
      case "read group" -> commitOffset(name);
      case "write transactional-id" -> admin.fenceProducers(List.of(name)).all().get();
      case "alter cluster" -> createAcl();
      default -> throw new IllegalArgumentException(attempt.toString());
    }
  }

  private void read(String topic) {
    consumer.assign(List.of(new TopicPartition(topic, 0)));
    for (int poll = 0; poll < 100; poll++) {
      try {
        if (!consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
          return;
        }
      } catch (TopicAuthorizationException e) {
        // A late response can be about the previous topic.
        if (e.unauthorizedTopics().contains(topic)) {
          throw e;
        }
      }
    }
    throw new AssertionError("neither a record nor a refusal from " + topic);
  }

  private void alterConfig(String topic) throws ExecutionException, InterruptedException {
    AlterConfigOp change =
        new AlterConfigOp(new ConfigEntry("segment.jitter.ms", ""), AlterConfigOp.OpType.DELETE);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
        .all()
        .get();
  }

  private void commitOffset(String group) throws ExecutionException, InterruptedException {
    try {
      admin
          .alterConsumerGroupOffsets(
              group, Map.of(new TopicPartition("audit", 0), new OffsetAndMetadata(0)))
          .all()
          .get();
    } catch (ExecutionException e) {
      // Kafka checks the topic only after it has authorized the group.
      if (!(e.getCause() instanceof TopicAuthorizationException)) {
        throw e;
      }
    }
  }

  private void createAcl() throws ExecutionException, InterruptedException {
    AclBinding acl = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "unused", PatternType.LITERAL),
        new AccessControlEntry("User:unused", "*", AclOperation.READ, AclPermissionType.ALLOW));
    admin.createAcls(List.of(acl)).all().get();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    producer.close(Duration.ZERO);
    consumer.close();
  }
}
