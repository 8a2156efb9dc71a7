package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that belong to a team. If the prefixes of two teams overlap, the longer prefix wins.
 * Teams with an equal prefix share its names.
 */
final class TeamPrefixes {
  /** The prefix of internal topics, such as the committed offsets of all groups. */
  private static final String INTERNAL = "__";

  private final List<String> own;
  private final Set<String> others = new TreeSet<>(Set.of(INTERNAL));
  private final Set<String> files = new HashSet<>();
  private final Map<String, Located<UserSpec>> users;

  TeamPrefixes(KafkaFile cluster, IncludeSpec include) {
    own = prefixesOf(include);
    users = cluster.spec().value(KafkaSpec.USERS);
    for (TeamFile team : cluster.teamFiles()) {
      others.addAll(prefixesOf(team.include()));
      if (team.include().equals(include)) {
        files.add(team.name());
      }
    }
    own.forEach(others::remove);
  }

  private static List<String> prefixesOf(IncludeSpec include) {
    return include.optionalValue(IncludeSpec.PREFIXES).orElse(List.of()).stream()
        .map(prefix -> prefix.value().replace("*", ""))
        .toList();
  }

  /** Returns whether the team owns a name, or every name that a pattern matches. */
  boolean covers(String pattern) {
    return matchLength(pattern) > 0 && findLongerPrefix(pattern).isEmpty();
  }

  /**
   * Returns whether the team owns a user or group name. The prefix "shop." also includes "shop". If
   * another team has "shop-", the name belongs to the team that declares that user.
   */
  boolean coversUserOrGroup(String pattern) {
    boolean isClaimed = findPrefixNamed(pattern, own).isPresent() || own.contains(pattern);
    if (findPrefixNamed(pattern, others).isEmpty() && !others.contains(pattern)) {
      return isClaimed || covers(pattern);
    }
    return isClaimed
        && users.containsKey(pattern)
        && files.contains(users.get(pattern).location().file());
  }

  /** Returns the reason why the team does not own a name or pattern, as a clause for a message. */
  String explainLimit(String pattern) {
    Optional<String> other = findLongerPrefix(pattern).or(() -> findPrefixNamed(pattern, others));
    if (other.isPresent()
        && (matchLength(pattern) > 0 || findPrefixNamed(pattern, own).isPresent())) {
      return "the prefix %s belongs to %s"
          .formatted(
              Texts.quote(other.get()),
              other.get().equals(INTERNAL) ? "internal topics" : "another team");
    }
    if (own.isEmpty()) {
      return "it is limited to the names under \"allow\"";
    }
    return "it is limited to names that start with "
        + own.stream().map(Texts::quote).collect(Collectors.joining(" or "));
  }

  private int matchLength(String pattern) {
    return own.stream()
        .filter(pattern::startsWith)
        .mapToInt(String::length)
        .max()
        .orElse(0);
  }

  private Optional<String> findLongerPrefix(String pattern) {
    int length = matchLength(pattern);
    return others.stream()
        .filter(prefix -> prefix.length() > length)
        .filter(prefix -> pattern.startsWith(prefix) || matches(pattern, prefix))
        .findFirst();
  }

  /**
   * Returns whether a name equals a pattern, or starts with the text before its final {@code *}.
   */
  static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }

  private static Optional<String> findPrefixNamed(String name, Collection<String> prefixes) {
    return Stream.of(".", "-", "_").map(name::concat).filter(prefixes::contains).findFirst();
  }
}
