package io.github.kafkak3s.operations.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Converts Kafka ACLs to the fields of a kafka.yaml user. */
final class UserAcls {
  private static final Pattern INNER_CAPITAL = Pattern.compile("(?<=[a-z])(?=[A-Z])");
  private static final String ANY_HOST = "*";

  private UserAcls() {}

  /**
   * Returns the user name of a Kafka principal. Strips {@code CN=} if the subject has only a common
   * name. Longer subjects are unchanged, because no kafka.yaml user has such a subject.
   */
  static String userNameOf(String principal) {
    return principal.strip().replaceFirst("^User:", "").replaceFirst("^CN=(?=[^,+=]+$)", "");
  }

  /**
   * Adds an ACL to a user's fields. Uses shorthand fields such as {@code reads} and {@code writes}
   * if they are equivalent.
   *
   * @param pattern the resource name, or a prefix followed by {@code *}
   * @param host the client address; empty for any host
   */
  static void addAcl(
      String resource,
      String pattern,
      List<String> operations,
      boolean isDenied,
      String host,
      Map<String, Object> fields) {
    boolean isForAnyHost = host.isEmpty() || host.equals(ANY_HOST);
    if (!isDenied && isForAnyHost) {
      if (operations.contains("read") || operations.contains("write")) {
        // Drop the describe operation, because in Kafka both read and write imply it.
        operations.remove("describe");
      }
      if (hasShorthandField("read", resource) && operations.remove("read")) {
        getOrCreateList(fields, resource.equals("topic") ? "reads" : "groups").add(pattern);
      }
      if (hasShorthandField("write", resource) && operations.remove("write")) {
        getOrCreateList(fields, resource.equals("topic") ? "writes" : "transactions")
            .add(pattern);
      }
    }
    if (!operations.isEmpty()) {
      Map<String, Object> rule = new LinkedHashMap<>();
      if (isDenied) {
        rule.put("type", "deny");
      }
      rule.put("operations", operations);
      rule.put("resource", resource);
      if (!pattern.isEmpty()) {
        rule.put("name", pattern);
      }
      if (!isForAnyHost) {
        rule.put("host", host);
      }
      getOrCreateList(fields, "acls").add(rule);
    }
  }

  /** Returns whether kafka.yaml has a shorthand field for an operation on a resource type. */
  private static boolean hasShorthandField(String operation, String resource) {
    return resource.equals("topic")
        || resource.equals(operation.equals("read") ? "group" : "transactional-id");
  }

  /**
   * Gives a consumer an empty {@code groups} list if it has none. Without the field, the user would
   * gain access to the consumer group that has the user's name.
   */
  static void addEmptyGroupsIfAbsent(Map<String, Object> fields) {
    if (fields.containsKey("reads")) {
      getOrCreateList(fields, "groups");
    }
  }

  @SuppressWarnings("unchecked")
  private static List<Object> getOrCreateList(Map<String, Object> fields, String name) {
    return (List<Object>) fields.computeIfAbsent(name, each -> new ArrayList<>());
  }

  /**
   * Converts camel case to lower-case words with a separator, such as {@code producerByteRate} to
   * {@code producer_byte_rate}.
   */
  static String splitCamelCase(String text, String separator) {
    return INNER_CAPITAL.matcher(text).replaceAll(separator).toLowerCase(Locale.ROOT);
  }
}
