package io.github.kafkak3s.scale;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The baseline and the workload of {@link ManyTopicsBenchmark}. The arguments are the client
 * config, a command, and the numbers of topics, users and groups.
 */
public final class PlainClient {
  static final int PARTITIONS = 3;
  static final int RECORDS_PER_PARTITION = 100;

  private PlainClient() {}

  public static void main(String[] arguments) throws Exception {
    Properties client = new Properties();
    client.load(new StringReader(Files.readString(Path.of(arguments[0]))));
    int topics = Integer.parseInt(arguments[2]);
    try (Admin admin = Admin.create(client)) {
      switch (arguments[1]) {
        case "provision" -> provision(admin, topics, Integer.parseInt(arguments[3]));
        case "commit" -> commit(admin, topics, Integer.parseInt(arguments[4]));
        case "produce" -> produce(client, topics);
        case "count" -> count(admin, topics);
        default -> throw new IllegalArgumentException("unknown command " + arguments[1]);
      }
    }
  }

  /** Sends one request of each kind, and waits until the broker has the last change. */
  private static void provision(Admin admin, int topics, int users) throws Exception {
    admin
        .createTopics(IntStream.range(0, topics)
            .mapToObj(i -> new NewTopic("topic-" + i, PARTITIONS, (short) 1)
                .configs(Map.of("retention.ms", "86400000")))
            .toList())
        .all()
        .get();
    List<AclBinding> acls = new ArrayList<>();
    List<ClientQuotaAlteration> quotas = new ArrayList<>();
    List<UserScramCredentialAlteration> passwords = new ArrayList<>();
    for (int i = 0; i < users; i++) {
      String user = "user-" + i;
      acls.add(allow(user, AclOperation.WRITE, ResourceType.TOPIC, "topic-" + i));
      acls.add(allow(user, AclOperation.READ, ResourceType.TOPIC, "topic-" + i));
      acls.add(allow(user, AclOperation.READ, ResourceType.GROUP, "group-" + i));
      quotas.add(new ClientQuotaAlteration(
          new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
          List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1048576.0))));
      passwords.add(new UserScramCredentialUpsertion(
          user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "password-" + i));
    }
    admin.alterClientQuotas(quotas).all().get();
    admin.createAcls(acls).all().get();
    admin.alterUserScramCredentials(passwords).all().get();
    while (admin.describeUserScramCredentials().users().get().size() < users) {
      Thread.sleep(25);
    }
    System.out.println("applied");
  }

  private static AclBinding allow(
      String user, AclOperation operation, ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
  }

  private static void commit(Admin admin, int topics, int groups) throws Exception {
    for (int i = 0; i < groups; i++) {
      Map<TopicPartition, OffsetAndMetadata> offsets = partitionsOf(i % topics)
          .collect(Collectors.toMap(each -> each, each -> new OffsetAndMetadata(0)));
      admin.alterConsumerGroupOffsets("group-" + i, offsets).all().get();
    }
  }

  private static void produce(Properties client, int topics) {
    Random random = new Random(0);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      allPartitions(topics).forEach(each -> {
        for (int i = 0; i < RECORDS_PER_PARTITION; i++) {
          byte[] value = new byte[1000];
          random.nextBytes(value);
          var unused =
              producer.send(new ProducerRecord<>(each.topic(), each.partition(), null, value));
        }
      });
    }
  }

  private static void count(Admin admin, int topics) throws Exception {
    Map<TopicPartition, OffsetSpec> ends =
        allPartitions(topics).collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
    long records = admin.listOffsets(ends).all().get().values().stream()
        .mapToLong(end -> end.offset())
        .sum();
    long groups = admin.listConsumerGroups().all().get().stream()
        .filter(group -> group.groupId().startsWith("group-"))
        .count();
    System.out.println(records + " records, " + groups + " groups");
  }

  private static Stream<TopicPartition> allPartitions(int topics) {
    return IntStream.range(0, topics).boxed().flatMap(PlainClient::partitionsOf);
  }

  private static Stream<TopicPartition> partitionsOf(int topic) {
    return IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition("topic-" + topic, i));
  }
}
