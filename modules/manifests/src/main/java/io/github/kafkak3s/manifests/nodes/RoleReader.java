package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Determines the roles of a Kafka node. If {@code process.roles} is unset, a node listed as a voter
 * is a controller, and a node with a listener outside {@code controller.listener.names} is a
 * broker.
 */
final class RoleReader {
  private static final Pattern NOT_LETTERS = Pattern.compile("[^a-z]+");

  private RoleReader() {}

  /**
   * Infers the roles for a custom image from {@code process.roles}, a variable such as
   * {@code KAFKA_ROLE}, or the workload and container names.
   */
  static Set<Role> inferRolesOfCustomImage(KafkaNodeConfig options, ResolvedPod node) {
    Set<Role> roles = configuredRoles(options);
    for (EnvVariable variable : node.mainLaunch().environment().all()) {
      if (roles.isEmpty() && variable.name().matches(".*ROLES?")) {
        roles = parseRoles(variable.value().orElse(""));
      }
    }
    return roles.isEmpty()
        ? parseRoles(
            node.pod().workload().object().name() + " " + node.container().name())
        : roles;
  }

  private static Set<Role> configuredRoles(KafkaNodeConfig options) {
    return parseRoles(options
        .findExplicitOrImageDefault("process.roles")
        .flatMap(NodeProperty::value)
        .orElse(""));
  }

  private static Set<Role> parseRoles(String text) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String word : NOT_LETTERS.split(text.toLowerCase(Locale.ROOT))) {
      for (Role role : Role.values()) {
        if (word.equals(role.configValue()) || word.equals(role.configValue() + "s")) {
          roles.add(role);
        }
      }
    }
    return Collections.unmodifiableSet(roles);
  }

  static Set<Role> read(
      KafkaNodeConfig options,
      Optional<Integer> nodeId,
      String podName,
      List<NodeListener> listeners) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    Optional<NodeProperty> written = options.findExplicitOrImageDefault("process.roles");
    if (written.isPresent()) {
      List<String> words = KafkaNodeConfig.splitCommaList(written.get().value().orElse(""));
      for (Role role : Role.values()) {
        if (words.contains(role.configValue())) {
          roles.add(role);
        }
      }
      return Collections.unmodifiableSet(roles);
    }
    if (!options.isComplete()) {
      return Set.of();
    }
    Optional<String> voters =
        options.findExplicit("controller.quorum.voters").flatMap(NodeProperty::value);
    boolean votes = voters.flatMap(Voter::parseAll).orElse(List.of()).stream()
        .anyMatch(voter -> nodeId.filter(id -> id == voter.id()).isPresent()
            || voter.host().equals(podName)
            || voter.host().startsWith(podName + "."));
    if (votes) {
      roles.add(Role.CONTROLLER);
    }
    if (listeners.stream().anyMatch(listener -> !listener.isController())) {
      roles.add(Role.BROKER);
    }
    return Collections.unmodifiableSet(roles);
  }
}
