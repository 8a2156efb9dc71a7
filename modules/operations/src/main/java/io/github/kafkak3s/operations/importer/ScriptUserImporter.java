package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the users that scripts create with {@code kafka-configs} and the ACLs they grant with
 * {@code kafka-acls}.
 */
final class ScriptUserImporter {
  private static final String CLUSTER = "--cluster";
  private static final List<String> RESOURCES =
      List.of("--topic", "--group", "--transactional-id", CLUSTER);

  private final Map<String, Map<String, Object>> users = new LinkedHashMap<>();

  private ScriptUserImporter() {}

  /** Returns the kafka.yaml fields of each user, keyed by user name. */
  static Map<String, Map<String, Object>> readUsers(ManifestModel bundle, KafkaCluster cluster) {
    ScriptUserImporter calls = new ScriptUserImporter();
    for (Workload workload : bundle.workloads()) {
      if (K8sObject.mayBeSameNamespace(workload.object().namespace(), cluster.namespace())) {
        ContainerScript.findCommandsContaining(
                bundle.set(), workload, "kafka-configs", "SCRAM-SHA-")
            .forEach(command ->
                parseOptionValues(command, "--entity-name").forEach(calls::getOrCreateUser));
        ContainerScript.findCommandsContaining(bundle.set(), workload, "kafka-acls", "--add")
            .forEach(calls::addAclsFromCommand);
      }
    }
    calls.users.values().forEach(UserAcls::addEmptyGroupsIfAbsent);
    return calls.users;
  }

  private Map<String, Object> getOrCreateUser(String name) {
    return users.computeIfAbsent(name, each -> new LinkedHashMap<>());
  }

  private void addAclsFromCommand(Command command) {
    for (String type : List.of("allow", "deny")) {
      for (String principal : parseOptionValues(command, "--" + type + "-principal")) {
        Map<String, Object> fields = getOrCreateUser(UserAcls.userNameOf(principal));
        List<String> hosts = parseOptionValues(command, "--" + type + "-host");
        for (String host : hosts.isEmpty() ? List.of("") : hosts) {
          for (String resource : RESOURCES) {
            for (String name : parseResourceNames(command, resource)) {
              addAcl(command, resource, name, type.equals("deny"), host, fields);
            }
          }
        }
      }
    }
  }

  private static List<String> parseResourceNames(Command command, String resource) {
    if (resource.equals(CLUSTER)) {
      return command.text().contains(CLUSTER) ? List.of("") : List.of();
    }
    boolean isPrefix = parseOptionValues(command, "--resource-pattern-type").contains("prefixed");
    return parseOptionValues(command, resource).stream()
        .map(name -> isPrefix ? name + "*" : name)
        .toList();
  }

  /**
   * Adds an ACL to a user's fields. If the resource name or host cannot be determined, an allow
   * rule is dropped, and a deny rule is widened to all names or hosts.
   */
  private static void addAcl(
      Command command,
      String resource,
      String name,
      boolean isDenied,
      String host,
      Map<String, Object> fields) {
    boolean isKnown = (name + host).indexOf(DeclaredUsers.UNKNOWN_TEXT_PLACEHOLDER) < 0;
    if (isKnown || isDenied) {
      UserAcls.addAcl(
          resource.substring(2),
          isKnown ? name : "*",
          parseOperations(command, resource),
          isDenied,
          isKnown ? host : "",
          fields);
    }
  }

  /**
   * Returns the operations on a resource, expanding the {@code --producer} and {@code --consumer}
   * shortcuts.
   */
  private static List<String> parseOperations(Command command, String resource) {
    List<String> operations = new ArrayList<>();
    parseOptionValues(command, "--operation")
        .forEach(name -> operations.add(UserAcls.splitCamelCase(name, "-")));
    String shown = command.text() + " ";
    boolean isProducer = shown.contains("--producer ");
    boolean isConsumer = shown.contains("--consumer ");
    if (isProducer && !resource.equals("--group")) {
      operations.addAll(
          resource.equals(CLUSTER) ? List.of("idempotent-write") : List.of("write", "describe"));
    }
    if (isProducer && resource.equals("--topic")) {
      operations.add("create");
    }
    if (isConsumer && !resource.equals("--transactional-id")) {
      operations.add("read");
    }
    if (operations.isEmpty()) {
      operations.add("all");
    }
    return operations;
  }

  /**
   * Returns the values of an option that is written {@code --name value} or {@code --name=value}.
   */
  private static List<String> parseOptionValues(Command command, String option) {
    List<String> values = new ArrayList<>();
    List<ShellText> words = command.arguments();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i).raw();
      if (word.equals(option) && i + 1 < words.size()) {
        values.add(words.get(i + 1).raw().replace('\0', DeclaredUsers.UNKNOWN_TEXT_PLACEHOLDER));
      } else if (word.startsWith(option + "=")) {
        values.add(word.substring(option.length() + 1)
            .replace('\0', DeclaredUsers.UNKNOWN_TEXT_PLACEHOLDER));
      }
    }
    return values;
  }
}
