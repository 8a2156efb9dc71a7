package io.github.kafkak3s.provision.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The command lines of Kafka's tools that undo a manual restriction. The status goal adds the
 * tool's path and the connection options.
 */
final class ToolCommands {
  private ToolCommands() {}

  /** Returns one command for all rules that differ only in their resource. */
  static List<String> removeDenyRules(List<AclBinding> rules) {
    Map<String, Set<String>> resourcesByCommand = new TreeMap<>();
    for (AclBinding rule : rules) {
      String command =
          "kafka-acls --remove --force --deny-principal " + quote(rule.entry().principal())
              + " --deny-host " + quote(rule.entry().host())
              + " --operation "
              + AclChanges.toDesiredStateToken(rule.entry().operation()).replace("-", "")
              + " --resource-pattern-type "
              + AclChanges.toDesiredStateToken(rule.pattern().patternType());
      resourcesByCommand
          .computeIfAbsent(command, key -> new TreeSet<>())
          .add(resourceOption(rule.pattern()));
    }
    return resourcesByCommand.entrySet().stream()
        .map(command -> command.getKey() + " " + String.join(" ", command.getValue()))
        .collect(Collectors.toList());
  }

  private static String resourceOption(ResourcePattern resource) {
    switch (resource.resourceType()) {
      case CLUSTER:
        return "--cluster";
      case USER:
        return "--user-principal " + quote(resource.name());
      default:
        return "--" + AclChanges.toDesiredStateToken(resource.resourceType()) + " "
            + quote(resource.name());
    }
  }

  static String resetQuota(String user, String quota, Optional<String> declaredValue) {
    String entity = user.equals(QuotaChanges.DEFAULT_USER)
        ? "--entity-default"
        : "--entity-name " + quote(user);
    return "kafka-configs --alter --entity-type users " + entity
        + declaredValue
            .map(value -> " --add-config " + quota + "=" + value)
            .orElse(" --delete-config " + quota);
  }

  /** Returns the command that limits a client id whatever its user, despite default quotas. */
  static String limitClientIdOfEveryUser(String clientId, String quotas) {
    return "kafka-configs --alter --entity-type users --entity-default --entity-type clients"
        + " --entity-name " + quote(clientId) + " --add-config " + quotas;
  }

  private static String quote(String argument) {
    return argument.matches("[\\w.:=@-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
  }
}
