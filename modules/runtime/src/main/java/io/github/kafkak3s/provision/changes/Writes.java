package io.github.kafkak3s.provision.changes;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.DeleteAclsResult.FilterResult;
import org.apache.kafka.clients.admin.DeleteAclsResult.FilterResults;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;

/** Creates the writes that can share a request. A write weighs at least its metadata records. */
public final class Writes {
  private enum Api {
    CREATE_TOPICS,
    CREATE_PARTITIONS,
    ALTER_CONFIGS,
    CREATE_ACLS,
    DELETE_ACLS,
    ALTER_QUOTAS,
    ALTER_CREDENTIALS
  }

  /** Kafka returns every config property of each new topic, which could fill the heap. */
  private static final int MIN_TOPIC_WEIGHT = Batch.MAX_WEIGHT / 400;

  /** The client hashes each password while the timeout of the request is already running. */
  private static final int PASSWORD_WEIGHT = Batch.MAX_WEIGHT / 100;

  /** The controller scans all ACLs for each filter, and handles no heartbeat during a request. */
  private static final int FILTER_WEIGHT = Batch.MAX_WEIGHT / 50;

  private Writes() {}

  /** If the brokers' default partition count makes a request too large, {@link Batch} splits it. */
  public static Write<?> createTopic(Admin admin, NewTopic topic) {
    long records = 1L + Math.max(1, topic.numPartitions()) + topic.configs().size();
    // Kafka compares a name only with existing topics to find that "a.b" collides with "a_b".
    String name = topic.name().replace('.', '_');
    return new Write<>(Api.CREATE_TOPICS, name, Math.max(MIN_TOPIC_WEIGHT, records), topic, all -> {
      Map<String, KafkaFuture<Void>> results = admin.createTopics(all).values();
      return each -> results.get(each.name());
    });
  }

  public static Write<?> increasePartitions(Admin admin, String topic, int total) {
    Map.Entry<String, NewPartitions> entry = Map.entry(topic, NewPartitions.increaseTo(total));
    return new Write<>(Api.CREATE_PARTITIONS, topic, total, entry, all -> {
      Map<String, KafkaFuture<Void>> results =
          admin.createPartitions(toMap(all)).values();
      return each -> results.get(each.getKey());
    });
  }

  public static Write<?> alterConfig(
      Admin admin, ConfigResource resource, Collection<AlterConfigOp> operations) {
    Map.Entry<ConfigResource, Collection<AlterConfigOp>> entry = Map.entry(resource, operations);
    return new Write<>(Api.ALTER_CONFIGS, resource, operations.size(), entry, all -> {
      Map<ConfigResource, KafkaFuture<Void>> results =
          admin.incrementalAlterConfigs(toMap(all)).values();
      return each -> results.get(each.getKey());
    });
  }

  public static Write<?> createAcl(Admin admin, AclBinding acl) {
    return new Write<>(
        Api.CREATE_ACLS, acl, 1, acl, all -> admin.createAcls(all).values()::get);
  }

  public static Write<?> deleteAcl(Admin admin, AclBinding acl) {
    return new Write<>(Api.DELETE_ACLS, acl, FILTER_WEIGHT, acl.toFilter(), all -> {
      Map<AclBindingFilter, KafkaFuture<FilterResults>> results =
          admin.deleteAcls(all).values();
      return each -> results.get(each).thenApply(Writes::requireDeleted);
    });
  }

  /** The result of a filter is successful even if a matching ACL could not be deleted. */
  private static FilterResults requireDeleted(FilterResults matches) {
    for (FilterResult match : matches.values()) {
      if (match.exception() != null) {
        throw match.exception();
      }
    }
    return matches;
  }

  public static Write<?> alterQuotas(Admin admin, ClientQuotaAlteration quotas) {
    return new Write<>(Api.ALTER_QUOTAS, quotas.entity(), quotas.ops().size(), quotas, all -> {
      Map<?, KafkaFuture<Void>> results = admin.alterClientQuotas(all).values();
      return each -> results.get(each.entity());
    });
  }

  /** Kafka accepts only one mechanism per user and request. */
  public static Write<?> setPassword(Admin admin, UserScramCredentialAlteration password) {
    return new Write<>(Api.ALTER_CREDENTIALS, password.user(), PASSWORD_WEIGHT, password, all -> {
      Map<String, KafkaFuture<Void>> results =
          admin.alterUserScramCredentials(all).values();
      return each -> results.get(each.user());
    });
  }

  private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
    return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
