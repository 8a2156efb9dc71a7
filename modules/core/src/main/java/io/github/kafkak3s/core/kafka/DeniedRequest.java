package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request that Kafka's authorizer has denied.
 *
 * @param user the user's name in kafka.yaml, without {@code User:} and a certificate's {@code CN=}
 * @param operation the operation as Kafka logs it, such as {@code DESCRIBE_CONFIGS}
 * @param resourceType the resource type as Kafka logs it, such as {@code TransactionalId}
 * @param name the name of the resource
 * @param api the request type, such as {@code Metadata}
 * @param isExplicit whether a deny ACL matched, rather than no ACL
 */
public record DeniedRequest(
    String user,
    String operation,
    String resourceType,
    String name,
    String api,
    boolean isExplicit) {

  /** Matches a line of {@code kafka.authorizer.logger}, with one group per record component. */
  public static final Pattern LOG_LINE =
      Pattern.compile("Principal = User:(?:CN=)?(.+?) is Denied operation = (\\S+) .*? resource ="
          + " (\\w+):\\w+:(.+?) for request(?: = )?(\\w*)(.*permissionType=DENY|)");

  public static Optional<DeniedRequest> parse(String logLine) {
    Matcher match = LOG_LINE.matcher(logLine);
    return match.find() ? Optional.of(fromGroups(match::group)) : Optional.empty();
  }

  /** Creates a request from the groups of {@link #LOG_LINE}. */
  public static DeniedRequest fromGroups(IntFunction<String> group) {
    return new DeniedRequest(
        group.apply(1),
        group.apply(2),
        group.apply(3),
        group.apply(4),
        group.apply(5),
        !group.apply(6).isEmpty());
  }

  /** The kinds of access that the fields of a user in kafka.yaml distinguish. */
  public enum Need {
    GROUP("use the group", "groups"),
    TRANSACTION("use the transactional id", "transactions"),
    WRITE("write to the topic", "writes"),
    READ("read the topic", "reads"),
    /** Both producers and consumers request a topic's metadata first, and stop if that fails. */
    READ_OR_WRITE("access the topic", "reads", "writes"),
    OTHER("perform the operation", "acls");

    private final String action;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> fields;

    Need(String action, String... fields) {
      this.action = action;
      this.fields = List.of(fields);
    }

    /** Returns the fields of a user that can each grant this access. */
    public List<String> fields() {
      return fields;
    }
  }

  /** Returns the narrowest kind of access with which the client can proceed. */
  public Need need() {
    // A client that only inspects a resource does not need to consume or produce.
    if (Set.of(
            "DescribeGroups",
            "ConsumerGroupDescribe",
            "DescribeTransactions",
            "DescribeTopicPartitions")
        .contains(api)) {
      return Need.OTHER;
    }
    return switch (resourceType + " " + operation) {
      case "Group READ", "Group DESCRIBE" -> Need.GROUP;
      case "TransactionalId WRITE", "TransactionalId DESCRIBE" -> Need.TRANSACTION;
      case "Topic WRITE" -> Need.WRITE;
      case "Topic READ" -> Need.READ;
      case "Topic DESCRIBE" -> Need.READ_OR_WRITE;
      default -> Need.OTHER;
    };
  }

  /** Describes the request, for example as {@code read the topic "orders"}. */
  public String action() {
    String detail = need() == Need.OTHER ? " " + operation + " on " + resourceType : "";
    return need().action + detail + " \"" + name + "\"";
  }

  /**
   * Returns whether the request can succeed despite this denial. Kafka first checks some requests
   * against the whole cluster, and then falls back to the individual topics or groups.
   */
  public boolean isHarmless() {
    return switch (api) {
      case "CreateTopics", "DeleteTopics", "Metadata", "ListGroups" ->
        resourceType.equals("Cluster");
      case "InitProducerId" -> !resourceType.equals("TransactionalId") && !isAboutAnyTopic();
      // Kafka leaves the topic out of the group's offsets.
      case "OffsetFetch" -> isAboutTopic();
      case "ListTransactions" -> true;
      default -> false;
    };
  }

  /**
   * Returns whether this is a lookup, such as Metadata or FindCoordinator. Consumers, producers and
   * monitoring tools all start with a lookup, so it does not show which access they need.
   */
  public boolean isLookup() {
    return operation.equals("DESCRIBE") && need() != Need.OTHER;
  }

  /** Returns whether a producer was rejected because its user may not write to any topic. */
  public boolean isAboutAnyTopic() {
    return isAboutTopic() && name.equals("*") && api.equals("InitProducerId");
  }

  public boolean isAboutTopic() {
    return resourceType.equals("Topic");
  }

  /** Returns the resource type as kafka.yaml spells it, such as {@code transactional-id}. */
  public String yamlResource() {
    return resourceType.replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  /** Returns the operation as kafka.yaml spells it, such as {@code describe-configs}. */
  public String yamlOperation() {
    return operation.replace('_', '-').toLowerCase(Locale.ROOT);
  }

  /** Returns a copy about another resource of the same type. */
  public DeniedRequest withName(String otherName) {
    return new DeniedRequest(user, operation, resourceType, otherName, api, isExplicit);
  }
}
