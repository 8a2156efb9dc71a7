package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerScript;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the users that scripts create with {@code kafka-configs}, and the ACLs that they grant with
 * {@code kafka-acls}.
 */
record ScriptedUsers(ManifestModel bundle, KafkaCluster cluster) {
  private static final String CLUSTER = "cluster";
  private static final List<String> RESOURCES =
      List.of("topic", "group", "transactional-id", CLUSTER);
  private static final Map<String, List<String>> PRODUCER_OPERATIONS = Map.of(
      "topic",
      List.of("write", "describe", "create"),
      "transactional-id",
      List.of("write", "describe"));
  private static final Map<String, List<String>> CONSUMER_OPERATIONS =
      Map.of("topic", List.of("read", "describe"), "group", List.of("read"));

  /** An ACL with its principal, such as {@code User:shop}. */
  record Binding(String principal, DeclaredAcl acl) {}

  List<String> scramUsers() {
    return findCommands("kafka-configs", "SCRAM-SHA-")
        .filter(command -> !hasFlag(command, "--delete-config"))
        .flatMap(command -> parseOptionValues(command, "--entity-name").stream())
        .toList();
  }

  /**
   * Returns the ACLs that scripts add. The order of scripts is unknown, so an allow rule that any
   * script removes is left out.
   */
  List<Binding> bindings(Notes notes) {
    List<Binding> bindings = new ArrayList<>();
    findCommands("kafka-acls", "--add").forEach(command -> {
      bindings.addAll(parseBindings(command, "allow"));
      bindings.addAll(parseBindings(command, "deny"));
    });
    findCommands("kafka-acls", "--remove").forEach(command -> {
      bindings.removeAll(parseBindings(command, "allow"));
      notes.reportItem(
          Harm.NOT_COMPARED,
          "Scripts remove ACLs, so compare the permissions with kafka-acls.sh --list",
          command.location().toString());
    });
    return bindings;
  }

  private Stream<Command> findCommands(String tool, String argument) {
    return bundle.workloads().stream()
        .flatMap(workload ->
            ContainerScript.findCommandsContaining(bundle.set(), workload, tool, argument).stream()
                .filter(command -> targetsCluster(command, workload.object().namespace())));
  }

  /**
   * Returns whether a command targets this cluster, judging by its bootstrap server or else by its
   * namespace.
   */
  private boolean targetsCluster(Command command, String namespace) {
    List<Workload> targets = parseOptionValues(command, "--bootstrap-server").stream()
        .map(servers -> bundle.dns().resolve(servers.split("[:,]", 2)[0], namespace))
        .flatMap(host -> bundle.kafkaWorkloads().stream().filter(host::refersTo))
        .toList();
    return targets.isEmpty()
        ? K8sObject.mayBeSameNamespace(namespace, cluster.namespace())
        : targets.stream().anyMatch(cluster.workloads()::contains);
  }

  private static List<Binding> parseBindings(Command command, String type) {
    List<String> hosts = parseOptionValues(command, "--" + type + "-host");
    List<Binding> bindings = new ArrayList<>();
    for (String principal : parseOptionValues(command, "--" + type + "-principal")) {
      for (String host : hosts.isEmpty() ? List.of(Acl.ANY) : hosts) {
        parseAcls(command, type.equals("deny"), host)
            .forEach(acl -> bindings.add(new Binding(principal.strip(), acl)));
      }
    }
    return bindings;
  }

  private static List<DeclaredAcl> parseAcls(Command command, boolean isDenied, String host) {
    boolean isPrefix = parseOptionValues(command, "--resource-pattern-type").stream()
        .anyMatch("prefixed"::equalsIgnoreCase);
    List<DeclaredAcl> acls = new ArrayList<>();
    for (String resource : RESOURCES) {
      for (String name : parseResourceNames(command, resource)) {
        parseOperations(command, resource)
            .forEach(operation ->
                acls.add(new DeclaredAcl(isDenied, operation, resource, name, isPrefix, host)));
      }
    }
    return acls;
  }

  private static List<String> parseResourceNames(Command command, String resource) {
    if (resource.equals(CLUSTER)) {
      return hasFlag(command, "--cluster") || hasFlag(command, "--idempotent")
          ? List.of(Acl.ANY)
          : List.of();
    }
    return parseOptionValues(command, "--" + resource);
  }

  /**
   * Returns the operations on a resource, expanding the {@code --producer} and {@code --consumer}
   * shortcuts.
   */
  private static List<String> parseOperations(Command command, String resource) {
    boolean isProducer = hasFlag(command, "--producer");
    boolean isConsumer = hasFlag(command, "--consumer");
    if (!isProducer && !isConsumer) {
      List<String> named = parseOptionValues(command, "--operation");
      return named.isEmpty()
          ? List.of("all")
          : named.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }
    List<String> operations = new ArrayList<>();
    if (isProducer) {
      operations.addAll(PRODUCER_OPERATIONS.getOrDefault(resource, List.of()));
    }
    if (isConsumer) {
      operations.addAll(CONSUMER_OPERATIONS.getOrDefault(resource, List.of()));
    }
    if (resource.equals(CLUSTER) && hasFlag(command, "--idempotent")) {
      operations.add("idempotent-write");
    }
    return operations;
  }

  private static boolean hasFlag(Command command, String flag) {
    return command.arguments().stream().anyMatch(argument -> argument.raw().equals(flag));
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
