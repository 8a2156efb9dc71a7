package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts users to kafka.yaml. If kafka.yaml cannot express an ACL, an allow rule is dropped and a
 * deny rule is widened.
 */
final class UserFields {
  private static final Pattern SHORTHAND_NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}|\\*");
  private static final Pattern HOST =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-f:]*:[0-9a-f:]*|\\*");

  /**
   * Matches a resource name from the first character that kafka.yaml rejects or treats as a
   * wildcard.
   */
  private static final Pattern UNSUPPORTED_SUFFIX = Pattern.compile("(?s)(\\*|[^!-~]).*");

  /** The fields that the ACLs in one entry of {@code acls} share. */
  private record Entry(boolean isDenied, String resource, String pattern, String host) {
    static Entry of(Acl acl) {
      return new Entry(acl.isDenied(), acl.resource(), acl.pattern(), acl.host());
    }

    Map<String, Object> toFields(List<String> operations) {
      Map<String, Object> fields = new LinkedHashMap<>();
      if (isDenied) {
        fields.put("type", "deny");
      }
      fields.put("operations", operations);
      fields.put("resource", resource);
      if (!resource.equals(Acl.CLUSTER)) {
        fields.put("name", pattern);
      }
      if (!host.equals(Acl.ANY)) {
        fields.put("host", host);
      }
      return fields;
    }
  }

  private UserFields() {}

  /** Returns the kafka.yaml fields of each user, keyed by user name. */
  static Map<String, Map<String, Object>> of(AccessFacts access) {
    Map<String, Map<String, Object>> users = new LinkedHashMap<>();
    access.users().forEach((name, user) -> {
      Map<String, Object> fields = new LinkedHashMap<>(
          user.isSuperUser() ? Map.of("superUser", true) : permissionFields(user.acls()));
      if (!user.quotas().isEmpty()) {
        Map<String, Object> quotas = new LinkedHashMap<>();
        user.quotas()
            .forEach((quota, value) -> quotas.put(quota, KafkaYamlComposer.parseScalar(value)));
        fields.put("quotas", quotas);
      }
      users.put(name, fields);
    });
    return users;
  }

  private static Map<String, Object> permissionFields(List<Acl> source) {
    List<Acl> acls =
        source.stream().flatMap(acl -> toExpressible(acl).stream()).distinct().toList();
    Map<String, List<String>> shorthands = new LinkedHashMap<>();
    Map<Entry, List<String>> operations = new LinkedHashMap<>();
    for (Acl acl : acls) {
      Entry entry = Entry.of(acl);
      Optional<String> shorthand = shorthandFor(acl);
      if (shorthand.isPresent()) {
        shorthands
            .computeIfAbsent(shorthand.get(), field -> new ArrayList<>())
            .add(entry.pattern());
      } else if (acls.stream()
          .noneMatch(other -> other.authorizes(acl) && shorthandFor(other).isPresent())) {
        operations.computeIfAbsent(entry, each -> new ArrayList<>()).add(acl.operation());
      }
    }
    Map<String, Object> fields = new LinkedHashMap<>(shorthands);
    if (fields.containsKey("reads")) {
      // Without this field, the user would gain the consumer group that has the user's name.
      fields.putIfAbsent("groups", List.of());
    }
    if (!operations.isEmpty()) {
      fields.put(
          "acls",
          operations.entrySet().stream()
              .map(each -> each.getKey().toFields(each.getValue()))
              .toList());
    }
    return fields;
  }

  private static Optional<Acl> toExpressible(Acl acl) {
    String start = UNSUPPORTED_SUFFIX.matcher(acl.name()).replaceFirst("");
    boolean keepsName = acl.isForAllNames() || start.equals(acl.name());
    boolean keepsHost = HOST.matcher(acl.host()).matches();
    if (keepsName && keepsHost) {
      return Optional.of(acl);
    }
    if (!acl.isDenied()) {
      return Optional.empty();
    }
    boolean isPrefix = !start.isEmpty() && (acl.isPrefix() || !keepsName);
    return Optional.of(new Acl(
        true,
        acl.operation(),
        acl.resource(),
        start.isEmpty() ? Acl.ANY : start,
        isPrefix,
        keepsHost ? acl.host() : Acl.ANY));
  }

  /** Returns the field, such as {@code reads}, that is equivalent to an ACL. */
  private static Optional<String> shorthandFor(Acl acl) {
    if (acl.isDenied()
        || !acl.host().equals(Acl.ANY)
        || !SHORTHAND_NAME.matcher(acl.name()).matches()) {
      return Optional.empty();
    }
    boolean isTopic = acl.resource().equals("topic");
    return switch (acl.operation()) {
      case "read" -> Optional.of(isTopic ? "reads" : "groups");
      case "write" -> Optional.of(isTopic ? "writes" : "transactions");
      default -> Optional.empty();
    };
  }
}
