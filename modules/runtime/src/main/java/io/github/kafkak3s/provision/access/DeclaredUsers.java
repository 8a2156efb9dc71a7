package io.github.kafkak3s.provision.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.Subject;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides which of Kafka's users the provisioner manages. Methods take Kafka's name for a user: the
 * principal without {@code User:}, which is {@code CN=<name>} with client certificates.
 */
final class DeclaredUsers {
  /** The name in ACLs that apply to every user. */
  static final String EVERYONE = "*";

  private final String prefix;
  private final Map<String, Item> users = new LinkedHashMap<>();
  private final List<String> exemptions = new ArrayList<>();
  private final boolean revokesUndeclared;

  DeclaredUsers(DesiredState state) {
    prefix = state.hasItem("login", "mutual-tls") ? "CN=" : "";
    revokesUndeclared = state.hasItem("undeclared", "revoke");
    state.itemsOfKind("user").forEach(user -> users.put(kafkaNameOf(user), user));
    state
        .itemsOfKind("exempt")
        .forEach(line -> exemptions.add(URLDecoder.decode(line.name(), UTF_8)));
  }

  /** Returns Kafka's name for the user of a {@code user}, {@code allow} or {@code deny} line. */
  String kafkaNameOf(Item line) {
    return prefix + line.name();
  }

  /** Returns the declared users that are not absent. */
  List<Item> present() {
    return users.values().stream().filter(user -> !user.isAbsent()).collect(Collectors.toList());
  }

  boolean isPresent(String name) {
    return users.containsKey(name) && !users.get(name).isAbsent();
  }

  /** Returns whether a user must lose its password, ACLs and quotas. */
  boolean isRevoked(String name) {
    if (users.containsKey(name)) {
      return users.get(name).isAbsent();
    }
    return revokesUndeclared && isUndeclared(name);
  }

  /** Returns whether a user is neither declared nor exempt. */
  boolean isUndeclared(String name) {
    return !users.containsKey(name)
        && exemptions.stream().noneMatch(exemption -> matches(exemption, name));
  }

  private static boolean matches(String exemption, String name) {
    if (exemption.length() > 1 && exemption.endsWith("*")) {
      return name.startsWith(exemption.substring(0, exemption.length() - 1));
    }
    return name.equals(exemption);
  }

  Subject subjectOf(String name) {
    return Subject.user(users.containsKey(name) ? users.get(name).name() : name);
  }
}
