package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.compiler.spec.UserSpec.Operation;
import io.github.kafkak3s.compiler.spec.UserSpec.Resource;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * An ACL of a user, with the semantics of Kafka's {@code StandardAuthorizer}.
 *
 * @param name the resource name or prefix; only the literal name {@code *} is a wildcard
 * @param host the client address, or {@code *}
 */
public record Acl(
    boolean isDenied,
    Operation operation,
    Resource resource,
    String name,
    boolean isPrefix,
    String host) {
  public static final String ANY = "*";

  private static final Set<Operation> IMPLY_DESCRIBE =
      Set.of(Operation.READ, Operation.WRITE, Operation.DELETE, Operation.ALTER);

  public Acl {
    if (resource == Resource.CLUSTER) {
      name = ANY;
      isPrefix = false;
    }
  }

  /**
   * Parses an operation or resource type in any spelling, such as {@code DescribeConfigs} or
   * {@code describe-configs}.
   */
  public static <E extends Enum<E>> Optional<E> parse(Class<E> type, String text) {
    String letters = text.replaceAll("[-_]", "");
    return EnumSet.allOf(type).stream()
        .filter(each -> each.name().replace("_", "").equalsIgnoreCase(letters))
        .findFirst();
  }

  /** Returns an operation or resource type as kafka.yaml spells it. */
  public static String yamlName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether this ACL allows, or denies, every request that the other ACL does. */
  public boolean covers(Acl other) {
    return isDenied == other.isDenied
        && resource == other.resource
        && (host.equals(ANY) || host.equals(other.host))
        && coversOperation(other.operation)
        && coversName(other);
  }

  public boolean isForAllNames() {
    return !isPrefix && name.equals(ANY);
  }

  private boolean coversOperation(Operation other) {
    boolean isImplied = switch (other) {
      case DESCRIBE -> IMPLY_DESCRIBE.contains(operation);
      case DESCRIBE_CONFIGS -> operation == Operation.ALTER_CONFIGS;
      default -> false;
    };
    return operation == other || operation == Operation.ALL || (isImplied && !isDenied);
  }

  private boolean coversName(Acl other) {
    if (isPrefix) {
      return !other.isForAllNames() && other.name.startsWith(name);
    }
    return isForAllNames() || (!other.isPrefix && name.equals(other.name));
  }

  String describe() {
    return "%s %s on %s%s"
        .formatted(
            isDenied ? "deny" : "allow",
            yamlName(operation),
            describeResource(),
            host.equals(ANY) ? "" : " from " + host);
  }

  private String describeResource() {
    if (resource == Resource.CLUSTER) {
      return "the cluster";
    }
    if (isForAllNames()) {
      return "every " + yamlName(resource);
    }
    return "the " + yamlName(resource) + (isPrefix ? " prefix " : " named ") + name;
  }
}
