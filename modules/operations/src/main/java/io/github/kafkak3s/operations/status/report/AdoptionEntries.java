package io.github.kafkak3s.operations.status.report;

import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.operations.status.model.Access;
import io.github.kafkak3s.operations.status.model.DeclaredUsers;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.text.Lines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the undeclared topics and users of a cluster as kafka.yaml entries that change nothing
 * when they are applied. A user that cannot be declared exactly is left out, with a comment.
 */
public record AdoptionEntries(Provisioning provisioning) {
  private static final Pattern USER_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]{0,62}");
  private static final Pattern SHORTHAND_PATTERN = Pattern.compile("[A-Za-z0-9._-]{1,249}\\*?|\\*");
  private static final Pattern HOST =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-f:]*:[0-9a-f:]*|\\*");

  /** The fields that stand for exactly one ACL, by operation and resource type. */
  private static final Map<List<String>, String> SHORTHANDS = Map.of(
      List.of("read", "topic"),
      "reads",
      List.of("write", "topic"),
      "writes",
      List.of("read", "group"),
      "groups",
      List.of("write", "transactional-id"),
      "transactions");

  /** Returns the entries, indented for {@code spec}; empty if Kafka has not listed its topics. */
  public Optional<String> write() {
    if (!provisioning.context().kafka().topics().isComplete()) {
      return Optional.empty();
    }
    List<String> comments = new ArrayList<>();
    Map<String, Map<String, Object>> spec =
        new TreeMap<>(Map.of("topics", topics(), "users", users(comments)));
    spec.values().removeIf(Map::isEmpty);
    if (spec.isEmpty() && comments.isEmpty()) {
      comments.add("kafka.yaml declares all topics and users.");
    }
    String header = comments.stream()
        .map(line -> "# " + Lines.escapeAndTruncate(line) + "\n")
        .collect(Collectors.joining());
    return Optional.of((header + (spec.isEmpty() ? "" : YamlWriter.write(spec))).indent(2));
  }

  private Map<String, Object> topics() {
    Map<String, List<Partition>> live = provisioning.context().kafka().partitions().stream()
        .collect(Collectors.groupingBy(Partition::topic));
    Map<String, Object> topics = new TreeMap<>();
    provisioning.undeclaredTopics().stream()
        .filter(live::containsKey)
        .forEach(name -> topics.put(name, topic(name, live.get(name))));
    return topics;
  }

  private Map<String, Object> topic(String name, List<Partition> partitions) {
    Map<String, Object> fields = Json.object("partitions", partitions.size());
    List<Integer> factors =
        partitions.stream().map(each -> each.targetReplicas().size()).distinct().toList();
    // Without the field, partitions with different replication factors stay as they are.
    if (factors.size() == 1) {
      fields.put("replicationFactor", factors.get(0));
    }
    Map<String, Object> config = new TreeMap<>();
    new TopicSettings(provisioning.context())
        .overridesOf(name)
        .forEach((setting, value) -> config.put(
            setting, value.matches("0|-?[1-9][0-9]{0,17}") ? Long.valueOf(value) : value));
    if (!config.isEmpty()) {
      fields.put("config", config);
    }
    return fields;
  }

  private Map<String, Object> users(List<String> comments) {
    Optional<Map<String, Access>> live = provisioning.context().kafka().users();
    if (live.isEmpty()) {
      comments.add("The users are missing, because Kafka has not listed them.");
      return Map.of();
    }
    DeclaredUsers declared = provisioning.declared().users();
    Map<String, Object> users = new TreeMap<>();
    for (String principal : provisioning.undeclaredPrincipals()) {
      Access access = live.get().get(principal);
      Optional<String> obstacle = findUndeclarablePart(principal, access);
      if (obstacle.isPresent()) {
        comments.add(
            principal + " is left out, because kafka.yaml cannot express " + obstacle.get() + ".");
        comments.add("To keep its access, add \"" + DeclaredUsers.withoutType(principal)
            + "\" to provisioner.exemptUsers.");
      } else {
        users.put(declared.nameOf(principal), user(access));
      }
    }
    if (!users.isEmpty() && declared.usesPasswords()) {
      comments.add(
          "Kafka cannot return passwords. Put each user's current password into its Secret,");
      comments.add("because a new password locks its clients out (docs/status.md).");
    }
    return users;
  }

  private Optional<String> findUndeclarablePart(String principal, Access access) {
    DeclaredUsers declared = provisioning.declared().users();
    String name = declared.nameOf(principal);
    if (!USER_NAME.matcher(name).matches() || !declared.principalOf(name).equals(principal)) {
      return Optional.of("its name");
    }
    if (access.quotas().values().stream()
        .anyMatch(value -> value < 1 || value != value.intValue())) {
      return Optional.of("the value of its quota");
    }
    return access.acls().stream()
        .filter(acl -> !isDeclarable(acl))
        .map(acl -> "its ACL \"" + acl.describe() + "\"")
        .sorted()
        .findFirst();
  }

  private static boolean isDeclarable(Acl acl) {
    // In kafka.yaml, a literal name that ends in an asterisk would become a prefix.
    boolean looksLikePrefix =
        !acl.isPrefix() && acl.name().length() > 1 && acl.name().endsWith("*");
    if (looksLikePrefix
        || !acl.name().matches("[!-~]+")
        || !HOST.matcher(acl.host()).matches()) {
      return false;
    }
    try {
      return UserSpec.Resource.valueOf(constantName(acl.resource()))
          .supports(UserSpec.Operation.valueOf(constantName(acl.operation())));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static String constantName(String token) {
    return token.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static Map<String, Object> user(Access access) {
    Map<String, List<Object>> lists = new TreeMap<>();
    for (Acl acl :
        access.acls().stream().sorted(Comparator.comparing(Acl::describe)).toList()) {
      Optional<String> shorthand = shorthandFor(acl);
      lists
          .computeIfAbsent(shorthand.orElse("acls"), field -> new ArrayList<>())
          .add(shorthand.isPresent() ? acl.pattern() : aclEntry(acl));
    }
    // Without the field, a consumer would gain the group that has its name.
    if (lists.containsKey("reads")) {
      lists.putIfAbsent("groups", List.of());
    }
    Map<String, Object> fields = new LinkedHashMap<>(lists);
    Map<String, Integer> quotas = new TreeMap<>();
    access.quotas().forEach((quota, value) -> quotas.put(quota, value.intValue()));
    if (!quotas.isEmpty()) {
      fields.put("quotas", quotas);
    }
    return fields;
  }

  private static Optional<String> shorthandFor(Acl acl) {
    if (acl.isDenied()
        || !acl.host().equals("*")
        || !SHORTHAND_PATTERN.matcher(acl.pattern()).matches()) {
      return Optional.empty();
    }
    return Optional.ofNullable(SHORTHANDS.get(List.of(acl.operation(), acl.resource())));
  }

  private static Map<String, Object> aclEntry(Acl acl) {
    Map<String, Object> entry = Json.object(
        "operations", List.of(acl.operation()), "resource", acl.resource(), "name", acl.pattern());
    if (acl.isDenied()) {
      entry.put("type", "deny");
    }
    if (!acl.host().equals("*")) {
      entry.put("host", acl.host());
    }
    return entry;
  }
}
