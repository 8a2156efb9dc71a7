package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.kubernetes.Durations;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * KK9010: reports values that the API server normalizes, which Argo CD can show as permanent drift.
 */
public final class DriftProneForm implements LintRule {
  private static final String REMOVE_HELP = "remove this field";
  private static final Set<String> QUANTITY_MAP_FIELDS =
      Set.of("requests", "limits", "hard", "capacity");
  private static final Set<String> DROPPED_FIELDS =
      Set.of("requests", "limits", "labels", "annotations", "nodeSelector");

  /** API groups whose objects have duration fields. */
  private static final Set<String> GROUPS_WITH_DURATIONS =
      Set.of("cert-manager.io", "external-secrets.io");

  private static final Set<String> DURATION_FIELDS =
      Set.of("duration", "renewBefore", "refreshInterval");
  private static final Set<String> FILE_MODE_FIELDS = Set.of("defaultMode", "mode");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    // Flux is not affected: it uses server-side apply, so the API server computes the diff.
    boolean byArgo = bundle.context().isGenerated()
        || bundle.set().objects().stream().anyMatch(K8sObject::usesArgoCd);
    if (!byArgo) {
      return;
    }
    for (K8sObject object : bundle.set().objects()) {
      if (ApiGroups.isBuiltIn(object.group())) {
        checkRecursively(object.node(), reporter);
      } else if (GROUPS_WITH_DURATIONS.contains(object.group())) {
        for (YamlMap.Entry entry : object.node().entriesAt("spec")) {
          if (DURATION_FIELDS.contains(entry.name())) {
            checkCanonicalForm(entry, Durations::toCanonicalForm, reporter);
          }
        }
      }
    }
  }

  private static void checkRecursively(YamlNode node, Reporter reporter) {
    node.itemsAt().forEach(item -> checkRecursively(item, reporter));
    for (YamlMap.Entry entry : node.entriesAt()) {
      checkEntry(entry, reporter);
      checkRecursively(entry.value(), reporter);
    }
  }

  private static void checkEntry(YamlMap.Entry entry, Reporter reporter) {
    String name = entry.name();
    YamlNode value = entry.value();
    if (QUANTITY_MAP_FIELDS.contains(name) && value instanceof YamlMap amounts) {
      amounts.entries().forEach(amount -> checkQuantity(amount, reporter));
    } else if (name.equals("sizeLimit")) {
      checkQuantity(entry, reporter);
    } else if (FILE_MODE_FIELDS.contains(name) && value instanceof YamlScalar mode) {
      checkFileMode(mode, reporter);
    } else if (name.equals("creationTimestamp")) {
      report(
          entry.keyLocation(),
          "the manifest sets creationTimestamp, but the API server sets that field itself",
          REMOVE_HELP,
          reporter);
    }
    if (name.equals("volumeClaimTemplates") && value instanceof YamlList claims) {
      claims
          .items()
          .forEach(claim -> checkVolumeClaimTemplate(entry.keyLocation(), claim, reporter));
    }
    if (name.equals("ports") && value instanceof YamlList ports) {
      ports.items().forEach(port -> checkPortProtocol(port, reporter));
    }
    if (DROPPED_FIELDS.contains(name)
        && value instanceof YamlMap map
        && map.entries().isEmpty()) {
      report(
          entry.keyLocation(),
          name + " is empty, so the API server drops the field",
          REMOVE_HELP,
          reporter);
    }
  }

  private static void checkVolumeClaimTemplate(
      SourceLocation location, YamlNode claim, Reporter reporter) {
    Map<String, YamlNode> fields = new LinkedHashMap<>();
    fields.put("apiVersion: v1", claim.at("apiVersion"));
    fields.put("kind: PersistentVolumeClaim", claim.at("kind"));
    fields.put("volumeMode: Filesystem", claim.at("spec", "volumeMode"));
    fields.values().removeIf(Objects::nonNull);
    if (!fields.isEmpty()) {
      String name = claim.textAt("metadata", "name");
      String missing = String.join(", ", fields.keySet());
      report(
              location,
              "the API server adds default fields to the PVC template " + Texts.quote(name),
              "write " + missing + " in the PVC template",
              reporter)
          .severity(mayUseServerSideApply(reporter.bundle()) ? Severity.WARNING : Severity.INFO)
          .about(name);
    }
  }

  /** Only with server-side apply does Argo CD compare the list of PVC templates as a whole. */
  private static boolean mayUseServerSideApply(ManifestModel bundle) {
    return bundle.context().isGenerated()
        || Stream.concat(
                bundle.set().objects().stream(),
                bundle.set().deployers().stream().map(GitOpsDeployer::object))
            .flatMap(object -> Stream.concat(
                object.node().textsAt("spec", "syncPolicy", "syncOptions").stream(),
                Stream.of(object
                    .node()
                    .textAt("metadata", "annotations", "argocd.argoproj.io/sync-options"))))
            .anyMatch(options -> options.contains("ServerSideApply=true"));
  }

  private static void checkQuantity(YamlMap.Entry entry, Reporter reporter) {
    checkCanonicalForm(
        entry, text -> Quantity.parse(text).map(Quantity::toCanonicalForm), reporter);
  }

  /** Reports a value that differs from the normalized form that the API server stores. */
  private static void checkCanonicalForm(
      YamlMap.Entry entry, Function<String, Optional<String>> normalizer, Reporter reporter) {
    if (entry.value() instanceof YamlScalar scalar) {
      String text = scalar.text();
      String stored = normalizer.apply(text).orElse(text);
      if (!stored.equals(text)) {
        String what = "the API server normalizes %s: %s to %s"
            .formatted(entry.name(), Texts.shortenForDisplay(text), stored);
        report(scalar.location(), what, "write " + stored, reporter);
      }
    }
  }

  private static void checkFileMode(YamlScalar mode, Reporter reporter) {
    String text = mode.text();
    if (mode.isPlain() && text.matches("0[0-7]{1,5}|0o[0-7]{1,4}")) {
      report(
          mode.location(),
          "some YAML parsers read the file mode %s as octal, and others read it as decimal"
              .formatted(text),
          "write " + Integer.parseInt(text.replace("o", ""), 8),
          reporter);
    }
  }

  /**
   * Reports a Service, container or NetworkPolicy port without a protocol. The protocol matters
   * because server-side apply uses it as part of the key that identifies a list item.
   */
  private static void checkPortProtocol(YamlNode port, Reporter reporter) {
    boolean isPort = port.at("port") != null || port.at("containerPort") != null;
    if (isPort && port.at("protocol") == null) {
      report(
              port.location(),
              "the port has no protocol, so the API server adds protocol: TCP",
              "write protocol: TCP",
              reporter)
          .severity(Severity.INFO)
          .consequence("Argo CD normally ignores this default, so the object stays in sync");
    }
  }

  private static Reporter.FindingBuilder report(
      SourceLocation location, String problem, String help, Reporter reporter) {
    return reporter
        .at(location, problem)
        .consequence(
            "the manifest differs from the object that the API server stores, so Argo CD may show the object as OutOfSync after every sync")
        .help(help);
  }
}
