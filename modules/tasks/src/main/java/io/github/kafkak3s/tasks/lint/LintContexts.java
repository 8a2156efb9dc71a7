package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.SourceMap;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.secrets.SecretKeys;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.GuaranteesSpec;
import io.github.kafkak3s.compiler.spec.GuaranteesSpec.Durability;
import io.github.kafkak3s.compiler.spec.GuaranteesSpec.ToleratedFailures;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.LintSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.compiler.spec.TargetSpec;
import io.github.kafkak3s.compiler.spec.TlsSpec;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.Origin;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.DeclaredSecret;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Derives the lint context, settings and source locations from kafka.yaml. */
public final class LintContexts {

  private LintContexts() {}

  /** Returns the target cluster, Secrets and guarantees that kafka.yaml declares for a bundle. */
  public static LintContext of(KafkaFile file) {
    return of(file, Map.of());
  }

  /** Returns the context of the cluster's kafka.yaml, with the keys of the generated Secrets. */
  public static LintContext of(Cluster cluster) {
    return of(cluster.file(), SecretKeys.of(cluster));
  }

  private static LintContext of(KafkaFile file, Map<String, Set<String>> secretKeys) {
    KafkaSpec spec = file.spec();
    TargetSpec target = spec.optionalValue(KafkaSpec.TARGET).orElse(null);
    return new LintContext(
        target == null
            ? Optional.empty()
            : target.optionalValue(TargetSpec.NODES).map(LintContexts::toKubernetesNodes),
        target == null ? Optional.empty() : target.optionalValue(TargetSpec.KUBERNETES),
        target == null ? Optional.empty() : target.optionalValue(TargetSpec.LOAD_BALANCER),
        KafkaReleases.find(spec.value(KafkaSpec.VERSION)),
        declaredSecrets(file, secretKeys),
        true,
        declaredGuarantees(spec),
        Optional.empty());
  }

  /** Returns the Secrets that are created outside of Git. */
  private static Set<DeclaredSecret> declaredSecrets(
      KafkaFile file, Map<String, Set<String>> keys) {
    KafkaSpec spec = file.spec();
    Set<String> secrets = new HashSet<>(keys.keySet());
    spec.find(KafkaSpec.TLS)
        .flatMap(tls -> tls.value().find(TlsSpec.SECRET))
        .ifPresent(secret -> secrets.add(secret.value()));
    spec.value(KafkaSpec.LISTENERS).values().stream()
        .flatMap(listener -> listener.value().optionalValue(ListenerSpec.TLS).stream())
        .flatMap(tls -> tls.secret().stream())
        .forEach(secret -> secrets.add(secret.value()));
    String cluster = file.metadata().value(Metadata.NAME);
    if (spec.find(KafkaSpec.METRICS).isPresent()) {
      secrets.add(User.secretName(cluster, Metrics.EXPORTER_USER));
    }
    spec.optionalValue(KafkaSpec.BACKUP).ifPresent(backup -> {
      secrets.add(BackupSpec.passwordSecretName(cluster));
      backup.optionalValue(BackupSpec.SECRET).ifPresent(secrets::add);
    });
    String namespace = file.metadata().effectiveNamespace();
    Map<String, DeclaredSecret> byName = new LinkedHashMap<>();
    secrets.forEach(name -> byName.put(
        name,
        new DeclaredSecret(
            name, Set.of(namespace), Optional.empty(), keys.getOrDefault(name, Set.of()))));
    spec.value(KafkaSpec.USERS).forEach((user, fields) -> {
      Set<String> namespaces = new HashSet<>(Set.of(namespace));
      fields.value().optionalValue(UserSpec.NAMESPACE).ifPresent(namespaces::add);
      String name = User.secretName(cluster, user);
      byName.put(
          name,
          new DeclaredSecret(
              name, namespaces, Optional.of(user), keys.getOrDefault(name, Set.of())));
    });
    return Set.copyOf(byName.values());
  }

  private static List<AvailabilityGuarantee> declaredGuarantees(KafkaSpec spec) {
    List<AvailabilityGuarantee> guarantees = new ArrayList<>();
    if (spec.find(KafkaSpec.GUARANTEES).isPresent()) {
      GuaranteesSpec said = spec.value(KafkaSpec.GUARANTEES);
      addGuarantee(Capability.WRITES, said.optionalValue(GuaranteesSpec.WRITES), guarantees);
      addGuarantee(Capability.READS, said.optionalValue(GuaranteesSpec.READS), guarantees);
      said.optionalValue(GuaranteesSpec.DURABILITY)
          .ifPresent(durability -> addDurability(durability, guarantees));
      addGuarantee(Capability.CONTROL, said.optionalValue(GuaranteesSpec.CONTROL), guarantees);
    }
    return guarantees;
  }

  private static void addDurability(Durability durability, List<AvailabilityGuarantee> guarantees) {
    durability
        .find(Durability.NODES)
        .ifPresent(count -> guarantees.add(new AvailabilityGuarantee(
            Capability.DURABILITY, FailureDomain.NODE, count.value(), count.location())));
    durability
        .find(Durability.ZONES)
        .ifPresent(count -> guarantees.add(new AvailabilityGuarantee(
            Capability.DURABILITY, FailureDomain.ZONE, count.value(), count.location())));
    durability
        .find(Durability.POWER_CUT)
        .filter(flag -> flag.value())
        .ifPresent(flag -> guarantees.add(new AvailabilityGuarantee(
            Capability.DURABILITY, FailureDomain.POWER, 1, flag.location())));
  }

  private static void addGuarantee(
      Capability promise,
      Optional<ToleratedFailures> toleratedFailures,
      List<AvailabilityGuarantee> guarantees) {
    for (FailureDomain domain : List.of(FailureDomain.NODE, FailureDomain.ZONE)) {
      toleratedFailures
          .flatMap(each -> each.find(
              domain == FailureDomain.NODE ? ToleratedFailures.NODES : ToleratedFailures.ZONES))
          .ifPresent(count -> guarantees.add(
              new AvailabilityGuarantee(promise, domain, count.value(), count.location())));
    }
  }

  private static List<KubernetesNode> toKubernetesNodes(TargetSpec.Nodes nodes) {
    return nodes.listed().isEmpty()
        ? LintContext.placeholderNodes(nodes.servers(), nodes.agents())
        : nodes.listed().stream().map(host -> toKubernetesNode(host.value())).toList();
  }

  private static KubernetesNode toKubernetesNode(TargetSpec.K3sNode host) {
    return new KubernetesNode(
        host.value(TargetSpec.K3sNode.NAME),
        host.value(TargetSpec.K3sNode.ROLE).equals("server"),
        host.optionalValue(TargetSpec.K3sNode.ZONE),
        host.optionalValue(TargetSpec.K3sNode.ARCH),
        host.optionalValue(TargetSpec.K3sNode.CPU),
        host.optionalValue(TargetSpec.K3sNode.MEMORY),
        host.optionalValue(TargetSpec.K3sNode.DISK),
        host.value(TargetSpec.K3sNode.SCHEDULABLE));
  }

  /** Returns the rule overrides, the failure threshold and the info findings to ignore. */
  public static LintSettings toLintSettings(KafkaSpec spec) {
    LintSpec lint = spec.value(KafkaSpec.LINT);
    Map<String, LintSettings.SeverityOverride> rules = new LinkedHashMap<>();
    lint.value(LintSpec.RULES)
        .forEach((rule, decision) -> rules.put(rule, toRuleDecision(decision)));
    return new LintSettings(
        rules, toSeverity(lint.value(LintSpec.FAIL_ON)), ignoredInfos(spec), true);
  }

  private static LintSettings.SeverityOverride toRuleDecision(
      Located<LintSpec.RuleOverride> ruleOverride) {
    return new LintSettings.SeverityOverride(
        toSeverity(ruleOverride.value().value(LintSpec.RuleOverride.SEVERITY)),
        ruleOverride.value().value(LintSpec.RuleOverride.REASON),
        ruleOverride.location());
  }

  private static Set<String> ignoredInfos(KafkaSpec spec) {
    // Ignore KK8001 (any pod may connect to Kafka) at info level, because docs/lint.md documents
    // this default. External listeners still get a warning.
    Set<String> ignoredInfos = new HashSet<>(Set.of("KK8001"));
    if (spec.find(KafkaSpec.IMAGE).isEmpty()) {
      ignoredInfos.add("KK9001");
    }
    if (spec.value(KafkaSpec.PATCHES).isEmpty()
        && spec.value(KafkaSpec.EXTRA_MANIFESTS).isEmpty()) {
      // Ignore KK9002 (unpinned image). Without patches or extra manifests, every image is pinned
      // by version.
      ignoredInfos.add("KK9002");
    }
    return ignoredInfos;
  }

  /**
   * Returns a mapping from manifest values to their source: kafka.yaml for generated objects, and
   * the original file for extra manifests.
   *
   * @param output the output directory, relative to the project
   */
  public static Origin createOriginMapping(Compilation compilation, Bundle bundle, String output) {
    SourceMap origins = compilation.sourceMaps().get(bundle.directory());
    return value -> {
      K8sObject object = value.object();
      String source =
          compilation.extraManifestSources().get(object.file().substring(output.length() + 1));
      if (source != null) {
        SourceLocation location = value.location();
        // Subtract one from the line number, because the copied manifest has the generated header
        // as an extra first line.
        int line = Math.max(1, location.line() - 1);
        return Optional.of(new Origin.Source(
            new SourceLocation(source, line, location.column(), location.pointer()), false));
      }
      if (!object.isGenerated()) {
        return Optional.empty();
      }
      SourceMap.GeneratedValue written =
          new SourceMap.GeneratedValue(object.kind(), object.name(), value.pointer(), value.text());
      return Optional.of(
          new Origin.Source(origins.locate(value.field(), value.valueName(), written), true));
    };
  }

  /**
   * Returns the severity that has the same name as an enum constant, or empty for {@code off} and
   * {@code never}.
   */
  private static Optional<Severity> toSeverity(Enum<?> level) {
    for (Severity severity : Severity.values()) {
      if (severity.name().equals(level.name())) {
        return Optional.of(severity);
      }
    }
    return Optional.empty();
  }
}
