package io.github.kafkak3s.compiler.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.ReplicaMoves;
import io.github.kafkak3s.compiler.cluster.Replication;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.ProvisionerSpec;
import io.github.kafkak3s.compiler.spec.RebalanceSpec;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Renders the provisioner's input files: the desired state and the client properties. */
public final class ProvisionState {
  public static final String STATE_KEY = StateFile.KEY;
  public static final String CLIENT_PROPERTIES_KEY = "client.properties";

  private static final String MIN_ISR = "min.insync.replicas";
  private static final int MAX_BOOTSTRAP_SERVERS = 3;
  static final Pattern TOPIC_OR_USER_LINE = Pattern.compile(
      "(?m)^(?:topic|unguaranteed|replaces|shrink|group|user|allow|deny) (\\S+).*\n");

  private ProvisionState() {}

  /** Returns the complete desired state as text. */
  public static String renderDesiredState(Cluster cluster) {
    StringBuilder text = new StringBuilder(
        cluster.revokesUndeclaredUsers()
            ? "# The desired state of the cluster. Users that are not listed here lose their access.\n"
            : "# The desired state of the cluster. Anything that is not listed here is left as it is.\n");
    // Since Kafka 4.1, a running cluster applies a changed min.insync.replicas only if it is set as
    // a dynamic default. If pools have different values, the controllers' value is used.
    String minIsr = cluster.controllers().get(0).options().get(MIN_ISR).strip();
    text.append("default ").append(MIN_ISR).append('=').append(minIsr).append('\n');
    if (cluster.metadataVersion().isPresent()) {
      MetadataVersions.featureLevelsOf(cluster.metadataVersion().get())
          .forEach((name, level) -> text.append("feature " + name + "=" + level + "\n"));
    }
    if (cluster.isScaledUp()) {
      ScaleUpState.appendState(cluster, text);
    }
    cluster.backup().ifPresent(backup -> {
      text.append("backup enabled\n");
      if (backup.isScheduled()) {
        text.append("history guarded\n");
      }
      backup.restoreId().ifPresent(id -> text.append("restore ").append(id).append('\n'));
      backup
          .restore()
          .ifPresent(restore -> restore
              .restoredNamesByTopic()
              .values()
              .forEach(name -> text.append("restoring " + name + "\n")));
    });
    appendPolicy(cluster, text);
    appendReplicaMoves(cluster, text);
    RetentionState.appendState(cluster, text);
    for (Topic topic : cluster.topics()) {
      text.append("topic ").append(topic.name()).append(topic.isAbsent() ? " absent" : "");
      if (topic.isAbsent() && cluster.previous().topics().isDeletionGuarded(topic)) {

        text.append(' ').append(StateLine.GUARDED);
      }
      if (topic.isAbsent()) {
        cluster.previous().topics().deletionIdOf(topic).ifPresent(id -> text.append(" id=" + id));
      }
      topic.partitions().ifPresent(count -> text.append(" partitions=").append(count));
      topic.replicationFactor().ifPresent(count -> text.append(" replicas=").append(count));
      appendSettingsAndNewline(topic.config(), text);
      appendExemption(cluster, topic, text);
    }
    cluster
        .groups()
        .forEach((name, config) -> appendSettingsAndNewline(config, text.append("group " + name)));
    appendDefaultQuotas(cluster, text);
    cluster
        .security()
        .filter(security -> !security.users().isEmpty() || security.usesAuthorizer())
        .ifPresent(security -> {
          text.append("login ").append(authenticationMethod(security)).append('\n');
          security.users().forEach(user -> appendUser(user, text));
        });
    return new NameSections(cluster).arrange(text.toString(), TOPIC_OR_USER_LINE, "");
  }

  /** The provisioner ignores this line. It is there for the plan and for {@code lint}. */
  private static void appendExemption(Cluster cluster, Topic topic, StringBuilder text) {
    cluster
        .spec()
        .value(KafkaSpec.TOPICS)
        .get(topic.name())
        .value()
        .optionalValue(TopicSpec.EXEMPT_FROM_GUARANTEES)
        .map(reason -> URLEncoder.encode(reason.strip().replaceAll("\\s+", " "), UTF_8))
        .ifPresent(reason -> text.append("unguaranteed " + topic.name() + " " + reason + "\n"));
  }

  private static void appendDefaultQuotas(Cluster cluster, StringBuilder text) {
    Map<String, Integer> quotas =
        new TreeMap<>(Located.withoutLocations(cluster.spec().value(KafkaSpec.DEFAULT_QUOTAS)));
    quotas.forEach((name, value) -> text.append("quota " + name + "=" + value + "\n"));
    if (!quotas.isEmpty()) {
      // The provisioner, backups and restores authenticate with the Kafka nodes' certificate.
      text.append("unthrottled " + URLEncoder.encode("CN=" + cluster.name(), UTF_8) + "\n");
    }
  }

  private static void appendPolicy(Cluster cluster, StringBuilder text) {
    ProvisionerSpec policy = cluster.spec().value(KafkaSpec.PROVISIONER);
    if (policy.value(ProvisionerSpec.PAUSED)) {
      text.append("corrections paused\n");
    }
    if (cluster.revokesUndeclaredUsers()) {
      text.append("undeclared revoke\n");
    }
    policy
        .value(ProvisionerSpec.EXEMPT_USERS)
        .forEach(user -> text.append("exempt " + URLEncoder.encode(user.value(), UTF_8) + "\n"));
  }

  private static void appendReplicaMoves(Cluster cluster, StringBuilder text) {
    ReplicaMoves moves = ReplicaMoves.of(cluster);
    if (moves.raisesInternalTopicReplication() && !cluster.isScaledUp()) {
      ScaleUpState.appendInternalTopicReplication(cluster, text);
    }
    String factor = cluster.controllers().get(0).options().get(Replication.DEFAULT_FACTOR);
    text.append("factor " + factor.strip() + "\n");
    moves.racks().forEach((id, rack) -> text.append("rack " + id + " " + rack + "\n"));
    moves.addedNodeIds().forEach(id -> text.append("added " + id + "\n"));
    moves.drainingNodeIds().forEach(id -> text.append("drain " + id + "\n"));
    moves.removedNodeIds().forEach(id -> text.append("removed " + id + "\n"));
    moves
        .formerReplicationFactors()
        .forEach((topic, former) -> text.append("shrink " + topic + " from=" + former + "\n"));
    cluster
        .spec()
        .optionalValue(KafkaSpec.REBALANCE)
        .flatMap(rebalance -> rebalance.optionalValue(RebalanceSpec.THROTTLE))
        .ifPresent(rate -> text.append("throttle " + rate.amount().longValue() + "\n"));
  }

  /** Returns the users' authentication method: {@code mutual-tls} or a SASL mechanism name. */
  private static String authenticationMethod(Security security) {
    return security.authentication() == Authentication.OAUTH
        ? "oauthbearer"
        : security.authentication().yamlValue();
  }

  private static void appendUser(User user, StringBuilder text) {
    text.append("user ").append(user.name()).append(user.isAbsent() ? " absent" : "");
    appendSettingsAndNewline(user.quotas(), text);
    for (Acl permission : user.permissions()) {
      text.append(permission.isDenied() ? "deny " : "allow ")
          .append(String.join(
              " ",
              user.name(),
              permission.operation(),
              permission.resource(),
              permission.pattern()))
          .append(permission.host().equals("*") ? "" : " " + permission.host())
          .append('\n');
    }
  }

  private static void appendSettingsAndNewline(Map<String, ?> settings, StringBuilder text) {
    settings.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    text.append('\n');
  }

  /** Returns the properties of a superuser client that connects to the inter-broker listener. */
  static String renderClientProperties(Cluster cluster) {
    int port = cluster.mostSecureListener(Listener.Purpose.BROKERS).port();
    List<String> servers = cluster.brokers().stream()
        .limit(MAX_BOOTSTRAP_SERVERS)
        .map(node -> node.host() + ":" + port)
        .toList();
    Map<String, String> client = new LinkedHashMap<>();
    client.put("bootstrap.servers", String.join(",", servers));
    if (cluster.security().isPresent()) {
      client.put("security.protocol", "SSL");
      client.putAll(SecurityOptions.certificateProperties());
    }
    return PropertiesText.serialize(client);
  }

  /** Returns the bootstrap servers for regular clients. */
  static String clientBootstrapServers(Cluster cluster) {
    int port = cluster.mostSecureListener(Listener.Purpose.CLIENTS).port();
    return cluster.bootstrapHost() + ":" + port;
  }
}
