package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines whether anything in a bundle uses a Secret. A Secret counts as used if the analysis is
 * inconclusive.
 */
record SecretUsageDetector(ManifestModel bundle, K8sObject secret) {
  /** Programs that move or list files without interpreting their content. */
  private static final Set<String> FILE_HANDLING_PROGRAMS =
      Set.of("cp", "mv", "install", "mkdir", "chmod", "chown", "chgrp", "ls", "echo", "rm");

  /**
   * The name prefixes of the Kafka properties that configure keys, credentials and config
   * providers.
   */
  private static final List<String> SECURITY_PROPERTY_PREFIXES =
      List.of("ssl.", "sasl.", "listener.name.", "config.providers", "super.users");

  boolean isUsed() {
    Set<K8sObject> workloads =
        bundle.workloads().stream().map(Workload::object).collect(Collectors.toSet());
    return bundle.set().objects().stream()
            .anyMatch(object -> object != secret
                && mayShareNamespace(object)
                && !workloads.contains(object)
                && isReferencedBy(object))
        || bundle.workloads().stream()
            .anyMatch(workload -> mayShareNamespace(workload.object()) && isUsedBy(workload));
  }

  private boolean mayShareNamespace(K8sObject object) {
    return K8sObject.mayBeSameNamespace(object.namespace(), secret.namespace());
  }

  private boolean isReferencedBy(K8sObject object) {
    return stringsExceptField(object.node(), "metadata").anyMatch(secret.name()::equals);
  }

  /** Returns all strings in a YAML map, skipping the given field. */
  private static Stream<String> stringsExceptField(YamlMap map, String excludedField) {
    return map.entries().stream()
        .filter(entry -> !entry.name().equals(excludedField))
        .flatMap(entry -> entry.value().scalarsAt().stream())
        .map(YamlScalar::text);
  }

  private boolean isUsedBy(Workload workload) {
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      if (reference.kind().equals("Secret")
          && reference.name().equals(secret.name())
          && reference.purpose() != ObjectReference.ReferencePurpose.FILES) {
        return true;
      }
    }
    List<KafkaNode> nodes = bundle.nodesOf(workload);
    return workload.allContainers().stream()
        .anyMatch(container -> containerReadsSecret(workload, container, nodes));
  }

  private boolean containerReadsSecret(
      Workload workload, Container container, List<KafkaNode> nodes) {
    for (Container.Mount mount : container.mounts()) {
      if (SecretVolumes.secretNamesIn(workload, mount.volume()).contains(secret.name())) {
        boolean isRead = nodes.isEmpty()
            || (workload.initContainers().contains(container)
                ? nodes.stream().anyMatch(node -> readsSecretViaInitContainer(node, container))
                : nodes.stream()
                    .anyMatch(node -> !node.container().equals(container)
                        || mayReadSecretFiles(node, mount.path())));
        if (isRead) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether an init container reads the Secret, or copies it to a volume that Kafka reads.
   */
  private boolean readsSecretViaInitContainer(KafkaNode node, Container init) {
    List<ProgramCall> calls = ProgramCall.findAllIn(node).stream()
        .filter(call -> call.container().equals(init))
        .toList();
    boolean onlyMoves = !calls.isEmpty()
        && calls.stream()
            .allMatch(call -> FILE_HANDLING_PROGRAMS.contains(call.command().name()))
        && !mayReadFileContent(init);
    return !onlyMoves
        || calls.stream()
            .flatMap(call -> CopyCall.of(call).flatMap(CopyCall::targetMount).stream())
            .anyMatch(target -> readsSecretFromVolume(node, target.volume()));
  }

  private boolean readsSecretFromVolume(KafkaNode node, String volume) {
    return node.container().mounts().stream()
        .anyMatch(mount -> mount.volume().equals(volume) && mayReadSecretFiles(node, mount.path()));
  }

  private static boolean mayReadFileContent(Container init) {
    return init.commandLine().stream()
        .map(YamlScalar::text)
        .anyMatch(script -> script.contains("$(") || script.contains("`") || script.contains("<"));
  }

  private boolean mayReadSecretFiles(KafkaNode node, String path) {
    if (!hasOnlyPlaintextListeners(node)
        || !node.declaredConfig().isComplete()
        || mayBeUsedByConfig(node.declaredConfig(), path)
        || mayBeUsedByConfig(node.effectiveConfig(), path)) {
      return true;
    }
    for (ConfigFile file : node.files()) {
      if (file.source() != secret
          && isMentionedIn(file.text().text().renderWithPlaceholder(""), path)) {
        return true;
      }
    }
    return stringsExceptField(node.container().node(), "volumeMounts")
        .anyMatch(text -> isMentionedIn(text, path));
  }

  private static boolean hasOnlyPlaintextListeners(KafkaNode node) {
    return !node.listeners().isEmpty()
        && node.listeners().stream().allMatch(NodeListener::isPlaintext);
  }

  private boolean mayBeUsedByConfig(KafkaNodeConfig options, String path) {
    return options.allProperties().stream()
        .filter(NodeProperty::isExplicit)
        .anyMatch(fact -> SECURITY_PROPERTY_PREFIXES.stream().anyMatch(fact.name()::startsWith)
            || isMentionedIn(fact.rawValue(), path));
  }

  /** Returns whether a text mentions the Secret's mount path or any of its keys. */
  private boolean isMentionedIn(String text, String path) {
    return text.contains(path) || ConfigKey.of(secret).keySet().stream().anyMatch(text::contains);
  }
}
