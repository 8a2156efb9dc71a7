package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.Field;
import io.github.kafkak3s.compiler.spec.GroupSpec;
import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.IncludeSpec.Allow;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.compiler.spec.TeamRules;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a team file keeps to the prefixes that kafka.yaml sets for it. Access is checked on
 * the resolved ACLs, so the limit covers every field that grants access.
 */
public final class TeamLimits {
  private final IncludeSpec include;
  private final Allow allow;
  private final TeamPrefixes prefixes;
  private final Findings findings;

  private TeamLimits(KafkaFile file, IncludeSpec include, Findings findings) {
    this.include = include;
    this.allow = include.value(IncludeSpec.ALLOW);
    this.prefixes = new TeamPrefixes(file, include);
    this.findings = findings;
  }

  /** Adds an error to a cluster's findings for each name or ACL that exceeds its file's limit. */
  static void check(RenderedCluster rendering) {
    KafkaFile file = rendering.file();
    Map<String, TeamLimits> limitsByFile = new HashMap<>();
    for (TeamFile team : file.teamFiles()) {
      if (team.include().find(IncludeSpec.PREFIXES).isPresent()) {
        limitsByFile.put(team.name(), new TeamLimits(file, team.include(), rendering.findings()));
      }
    }
    for (YamlMap.Entry topic : file.tree().entriesAt("spec", "topics")) {
      TeamLimits limits = limitsByFile.get(topic.key().file());
      if (limits != null) {
        limits.checkTopic(topic);
      }
    }
    file.spec().value(KafkaSpec.GROUPS).forEach((name, group) -> {
      TeamLimits limits = limitsByFile.get(group.location().file());
      if (limits != null) {
        limits.checkGroup(name, group);
      }
    });
    for (User user :
        rendering.cluster().flatMap(Cluster::security).map(Security::users).orElse(List.of())) {
      Located<UserSpec> declaration = file.spec().value(KafkaSpec.USERS).get(user.name());
      TeamLimits limits =
          declaration == null ? null : limitsByFile.get(declaration.location().file());
      if (limits != null) {
        limits.checkUser(user, declaration, file.tree().scalarsAt("spec", "users", user.name()));
      }
    }
  }

  /** Returns whether the files of an include may declare a topic. */
  public static boolean mayDeclareTopic(KafkaFile file, IncludeSpec include, String topic) {
    return include.find(IncludeSpec.PREFIXES).isEmpty()
        || new TeamLimits(file, include, new Findings()).isOwnTopic(topic);
  }

  /**
   * Returns the narrowest field of {@code allow} that an ACL needs; empty if the team may grant it.
   */
  public static Optional<String> missingAllowField(
      KafkaFile file, IncludeSpec include, Acl permission) {
    if (include.find(IncludeSpec.PREFIXES).isEmpty()
        || include.value(IncludeSpec.ALLOW).value(Allow.SUPER_USER)
        || new TeamLimits(file, include, new Findings()).mayGrant(permission)) {
      return Optional.empty();
    }
    if (!permission.resource().equals("cluster")) {
      return Optional.of(exceptionsFor(permission).get(0).name());
    }
    return Optional.of(
        Allow.CLUSTER_OPERATIONS.contains(permission.operation())
            ? Allow.CLUSTER.name()
            : Allow.SUPER_USER.name());
  }

  private boolean isOwnTopic(String name) {
    return prefixes.covers(name) || isListed(Allow.TOPICS, name);
  }

  private boolean isOwnGroup(String pattern) {
    return isOwnUserName(pattern) || isListed(Allow.GROUPS, pattern);
  }

  private void checkGroup(String name, Located<GroupSpec> group) {
    if (!isOwnGroup(name)) {
      report(
          group.location(),
          name,
          "declare the group " + Texts.quote(name),
          "rename the group",
          addTo(Allow.GROUPS, name));
    }
    // The brokers write to this topic on the group's behalf.
    Option deadLetters =
        group.value().value(GroupSpec.CONFIG).get("errors.deadletterqueue.topic.name");
    String topic = deadLetters == null ? "" : deadLetters.text().strip();
    if (!topic.isEmpty() && !isOwnTopic(topic) && !isListed(Allow.WRITES, topic)) {
      report(
          deadLetters.location(),
          topic,
          "send dead letters to the topic " + Texts.quote(topic),
          "choose another topic",
          addTo(Allow.WRITES, topic));
    }
  }

  private void checkTopic(YamlMap.Entry topic) {
    if (!isOwnTopic(topic.name())) {
      report(
          topic.keyLocation(),
          topic.name(),
          "declare the topic " + Texts.quote(topic.name()),
          "rename the topic",
          addTo(Allow.TOPICS, topic.name()));
    }
  }

  /**
   * Checks a user's name and ACLs.
   *
   * @param values the values in the user's declaration, to locate the source of an ACL
   */
  private void checkUser(User user, Located<UserSpec> declaration, List<YamlScalar> values) {
    if (!isOwnUserName(user.name())) {
      report(
          declaration.location(),
          user.name(),
          "declare the user " + Texts.quote(user.name()),
          "rename the user",
          addTo(Allow.USERS, user.name()));
      return;
    }
    if (allow.value(Allow.SUPER_USER)) {
      return;
    }
    Located<Boolean> superUser = declaration.value().get(UserSpec.SUPER_USER);
    if (superUser.value() && !user.isAbsent()) {
      report(
          superUser.location(),
          "*",
          "declare a super user",
          "remove superUser",
          "set allow.superUser");
      return;
    }
    Set<List<String>> reportedResources = new HashSet<>();
    for (Acl permission : user.permissions()) {
      if (!mayGrant(permission)
          && reportedResources.add(List.of(permission.resource(), permission.pattern()))) {
        SourceLocation location = values.stream()
            .filter(value -> value.text().equals(permission.pattern()))
            .map(YamlScalar::location)
            .findFirst()
            .orElse(declaration.location());
        reportPermission(permission, location);
      }
    }
  }

  private boolean mayGrant(Acl permission) {
    // A deny ACL restricts only the team's own user.
    if (permission.isDenied()) {
      return true;
    }
    String pattern = permission.pattern();
    return switch (permission.resource()) {
      case "cluster" -> isListed(Allow.CLUSTER, permission.operation());
      case "group" -> isOwnGroup(pattern);
      default ->
        prefixes.covers(pattern)
            || exceptionsFor(permission).stream().anyMatch(field -> isListed(field, pattern));
    };
  }

  /** Returns the fields that can allow an ACL on a named resource, the narrowest first. */
  private static List<Field<Allow, List<Located<String>>>> exceptionsFor(Acl permission) {
    if (!permission.resource().equals("topic")) {
      return List.of(permission.resource().equals("group") ? Allow.GROUPS : Allow.TRANSACTIONS);
    }
    return switch (permission.operation()) {
      case "read" -> List.of(Allow.READS, Allow.TOPICS);
      case "write" -> List.of(Allow.WRITES, Allow.TOPICS);
      case "describe", "describe-configs" -> List.of(Allow.READS, Allow.WRITES, Allow.TOPICS);
      default -> List.of(Allow.TOPICS);
    };
  }

  private boolean isOwnUserName(String name) {
    return prefixes.coversUserOrGroup(name) || isListed(Allow.USERS, name);
  }

  /** Returns whether one item of a field covers every name that a pattern matches. */
  private boolean isListed(Field<Allow, List<Located<String>>> field, String nameOrPattern) {
    return allow.value(field).stream()
        .map(Located::value)
        .anyMatch(item -> TeamPrefixes.matches(item, nameOrPattern));
  }

  private void reportPermission(Acl permission, SourceLocation location) {
    String operation = permission.operation();
    String grant = "grant \"%s\" on the %s".formatted(operation, permission.resource());
    if (permission.resource().equals("cluster")) {
      report(
          location,
          "*",
          grant,
          "remove the ACL",
          Allow.CLUSTER_OPERATIONS.contains(operation)
              ? addTo(Allow.CLUSTER, operation)
              : "set allow.superUser");
      return;
    }
    report(
        location,
        permission.pattern(),
        grant + " " + Texts.quote(permission.pattern()),
        "remove this access",
        addTo(exceptionsFor(permission).get(0), permission.pattern()));
  }

  private static String addTo(Field<Allow, ?> field, String item) {
    return "add \"%s\" to allow.%s".formatted(item, field.name());
  }

  private void report(
      SourceLocation location, String pattern, String action, String teamFix, String exception) {
    findings.add(
        TeamRules.OUTSIDE_PREFIXES,
        location,
        "this file cannot %s, because %s".formatted(action, prefixes.explainLimit(pattern)),
        "%s, or %s at %s".formatted(teamFix, exception, include.location()));
  }
}
