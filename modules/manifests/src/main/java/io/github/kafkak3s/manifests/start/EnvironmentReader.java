package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.EnvEntry;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.EnvVariable.Source;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves a container's environment in one pod: {@code envFrom} first, then {@code env} in order.
 * Each entry can reference earlier variables.
 */
final class EnvironmentReader {
  private final PodIdentity pod;
  private final Optional<String> podIp;
  private final ConfigObjectCache configs;
  private final List<UnresolvedConstruct> unknowns;
  private final Map<String, EnvVariable> variables = new LinkedHashMap<>();
  private boolean complete = true;

  private EnvironmentReader(
      PodIdentity pod,
      Optional<String> podIp,
      ConfigObjectCache configs,
      List<UnresolvedConstruct> unknowns) {
    this.pod = pod;
    this.podIp = podIp;
    this.configs = configs;
    this.unknowns = unknowns;
  }

  static Environment read(
      PodIdentity pod,
      Optional<String> podIp,
      Container container,
      ConfigObjectCache configs,
      List<UnresolvedConstruct> unknowns) {
    return new EnvironmentReader(pod, podIp, configs, unknowns).read(container);
  }

  private Environment read(Container container) {
    for (YamlNode entry : container.node().itemsAt("envFrom")) {
      readEnvFrom(entry);
    }
    for (EnvEntry entry : container.env()) {
      readEnvEntry(entry);
    }
    // Add HOSTNAME after all other variables: the container runtime sets it, so the kubelet cannot
    // expand $(HOSTNAME) in them.
    SourceLocation location = pod.workload().object().location();
    Optional<String> host = pod.hostName();
    variables.putIfAbsent(
        "HOSTNAME",
        new EnvVariable(
            "HOSTNAME",
            ShellText.of(host),
            ShellText.of(host.orElse("")),
            location,
            location,
            Source.POD));
    return new Environment(variables, complete, Set.of());
  }

  private void put(EnvVariable variable) {
    variables.remove(variable.name());
    variables.put(variable.name(), variable);
  }

  private void readEnvFrom(YamlNode entry) {
    String prefix = entry.textAt("prefix");
    for (String kind : List.of("ConfigMap", "Secret")) {
      YamlNode reference = entry.at(kind.equals("Secret") ? "secretRef" : "configMapRef");
      if (reference == null) {
        continue;
      }
      String name = reference.textAt("name");
      Optional<K8sObject> object = configs.find(kind, pod.namespace(), name);
      if (object.isPresent()) {
        ConfigKey.of(object.get())
            .forEach((key, held) -> put(new EnvVariable(
                prefix + key,
                SecretPlaceholders.markAsUnknown(held.text()),
                ShellText.of(held.text().orElse("")),
                held.keyLocation(),
                held.scalar().location(),
                kind.equals("Secret") ? Source.SECRET : Source.CONFIG_MAP)));
      } else {
        complete = false;
        unknowns.add(new UnresolvedConstruct(
            entry.location(),
            "the variables of the " + kind + " " + name + ", which is not in the manifests"));
      }
    }
  }

  private void readEnvEntry(EnvEntry entry) {
    YamlNode from = entry.node().at("valueFrom");
    if (from == null || entry.node().at("value") instanceof YamlScalar) {
      String raw =
          pod.workload().object().expandVaultPlaceholders(entry.literal().orElse(""));
      put(new EnvVariable(
          entry.name(),
          Placeholders.expandLikeKubelet(raw, name -> Optional.ofNullable(variables.get(name))),
          ShellText.of(raw),
          entry.location(),
          entry.valueLocation(),
          Source.LITERAL));
      return;
    }
    if (from.at("fieldRef") instanceof YamlMap field) {
      String path = field.textAt("fieldPath");
      Optional<String> value = path.startsWith("status.podIP") ? podIp : pod.downwardApiValue(path);
      put(toVariable(entry, value, from.location(), Source.FIELD));
    } else if (from.at("configMapKeyRef") instanceof YamlMap reference) {
      readKeyReference(entry, "ConfigMap", reference);
    } else if (from.at("secretKeyRef") instanceof YamlMap reference) {
      readKeyReference(entry, "Secret", reference);
    } else {
      put(toVariable(entry, Optional.empty(), from.location(), Source.FIELD));
    }
  }

  private void readKeyReference(EnvEntry entry, String kind, YamlMap reference) {
    Source source = kind.equals("Secret") ? Source.SECRET : Source.CONFIG_MAP;
    Optional<K8sObject> object = configs.find(kind, pod.namespace(), reference.textAt("name"));
    ConfigKey held =
        object.map(each -> ConfigKey.of(each).get(reference.textAt("key"))).orElse(null);
    boolean isAbsent =
        object.isPresent() && held == null && reference.textAt("optional").equals("true");
    if (held != null) {
      put(toVariable(entry, held.text(), held.scalar().location(), source));
    } else if (!isAbsent) {
      put(toVariable(entry, Optional.empty(), reference.location(), source));
    }
  }

  private static EnvVariable toVariable(
      EnvEntry entry, Optional<String> value, SourceLocation valueLocation, Source source) {
    return new EnvVariable(
        entry.name(),
        SecretPlaceholders.markAsUnknown(value),
        ShellText.of(value.orElse("")),
        entry.location(),
        valueLocation,
        source);
  }
}
