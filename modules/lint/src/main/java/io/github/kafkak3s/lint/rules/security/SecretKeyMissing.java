package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.ReferencedFiles;
import io.github.kafkak3s.manifests.nodes.RequiredFile;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** KK8018: reports a reference to a key that the Secret does not have. */
public final class SecretKeyMissing implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<SecretSource> sources = SecretSource.findAllIn(bundle.set().objects());
    if (!bundle.set().hasAllObjectsOfKind("Secret")) {
      return;
    }
    for (Workload workload : bundle.workloads()) {
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        if (reference.kind().equals("Secret")
            && reference.key().isPresent()
            && reference.isNeededBy(workload)) {
          KeyReference needed = new KeyReference(
              reference.name(), reference.key().get(), reference.referrer(), reference.location());
          reportIfKeyMissing(workload, needed, sources, reporter)
              .or(() -> reportIfKeyNotGenerated(workload, needed, sources, reporter))
              .ifPresent(report -> report.consequence(consequenceOf(reference)));
        }
      }
      for (KeyReference needed : findSubPaths(workload)) {
        reportIfKeyNotGenerated(workload, needed, sources, reporter)
            .ifPresent(report ->
                report.consequence("the container gets an empty directory instead of the file"));
      }
    }
    for (KafkaNode node : bundle.nodes()) {
      for (NodeProperty fact : node.declaredConfig().allProperties()) {
        for (String path : fact.isExplicit()
            ? ReferencedFiles.pathsReferencedBy(node.declaredConfig(), fact)
            : List.<String>of()) {
          findKeyMountedAt(node, path, fact.name(), fact.definitionLocation())
              .flatMap(needed -> reportIfKeyMissing(node.workload(), needed, sources, reporter))
              .ifPresent(report -> report
                  .about(fact.name())
                  .consequence("Kafka exits at startup, because the file does not exist"));
        }
      }
      for (RequiredFile file : RequiredFile.findAllFor(node)) {
        findKeyMountedAt(
                node, file.path(), file.variable().name(), file.variable().valueLocation())
            .flatMap(needed -> reportIfKeyMissing(node.workload(), needed, sources, reporter))
            .ifPresent(report -> report
                .about(file.variable().name())
                .consequence("the container exits at startup, because the file does not exist"));
      }
    }
  }

  /**
   * A reference to a key of a Secret.
   *
   * @param secret the Secret's name
   * @param referrer the referring field or property, as shown in messages
   * @param location the source location of the reference
   */
  private record KeyReference(
      String secret, String key, String referrer, SourceLocation location) {}

  private static Optional<Reporter.FindingBuilder> reportIfKeyMissing(
      Workload workload, KeyReference keyReference, List<SecretSource> sources, Reporter reporter) {
    List<SecretSource> found = sources.stream()
        .filter(source -> source.produces(workload.object().namespace(), keyReference.secret()))
        .toList();
    Set<String> keys = new LinkedHashSet<>();
    found.forEach(source -> source.keys().ifPresent(keys::addAll));
    boolean areKeysKnown = found.stream().allMatch(source -> source.keys().isPresent());
    if (found.isEmpty() || !areKeysKnown || keys.contains(keyReference.key())) {
      return Optional.empty();
    }
    Optional<String> near = NearestName.findAmong(keyReference.key(), keys);
    return Optional.of(reporter
        .at(
            workload.object(),
            keyReference.location(),
            "%s of %s refers to the key \"%s\", which %s does not have"
                .formatted(
                    keyReference.referrer(),
                    workload.quotedName(),
                    Texts.shortenForDisplay(keyReference.key()),
                    found.get(0).object().quotedName()))
        .help(near.map(
                key -> "did you mean the key " + Texts.quote(Texts.shortenForDisplay(key)) + "?")
            .orElse("add the key to the Secret, or correct its name"))
        .related(
            found.get(0).object().location(),
            "this Secret has the keys " + String.join(", ", keys)));
  }

  /** Checks a Secret of kafka.yaml. The finding is a warning, because users can add keys. */
  private static Optional<Reporter.FindingBuilder> reportIfKeyNotGenerated(
      Workload workload, KeyReference reference, List<SecretSource> sources, Reporter reporter) {
    String namespace = workload.object().namespace();
    return reporter
        .bundle()
        .context()
        .findDeclaredSecret(reference.secret())
        .filter(secret -> !secret.keys().isEmpty() && !secret.keys().contains(reference.key()))
        .filter(secret -> secret.isAvailableIn(namespace))
        .filter(secret ->
            sources.stream().noneMatch(source -> source.produces(namespace, secret.name())))
        .map(secret -> reporter
            .at(
                workload.object(),
                reference.location(),
                "%s of %s refers to the key \"%s\", which the secrets goal does not write to the Secret \"%s\""
                    .formatted(
                        reference.referrer(),
                        workload.quotedName(),
                        Texts.shortenForDisplay(reference.key()),
                        secret.name()))
            .severity(Severity.WARNING)
            .help("use one of the Secret's keys: "
                + String.join(", ", new TreeSet<>(secret.keys()))));
  }

  private static List<KeyReference> findSubPaths(Workload workload) {
    return workload.allContainers().stream()
        .flatMap(container -> container.mounts().stream())
        .flatMap(mount ->
            findKeyMountedAt(workload, mount, mount.path(), "a subPath", mount.location()).stream())
        .toList();
  }

  private static String consequenceOf(ObjectReference reference) {
    if (reference.isOptional()) {
      return "the provisioner cannot set the user's password";
    }
    return reference.purpose() == ObjectReference.ReferencePurpose.FILES
        ? "the pods do not start (FailedMount)"
        : "the container does not start (CreateContainerConfigError)";
  }

  /**
   * Returns the Secret key that a file path refers to. Only non-optional Secret volumes without
   * {@code items} are considered.
   */
  private static Optional<KeyReference> findKeyMountedAt(
      KafkaNode node, String path, String referrer, SourceLocation location) {
    return node.container()
        .mountOf(path)
        .flatMap(mount -> findKeyMountedAt(node.workload(), mount, path, referrer, location));
  }

  private static Optional<KeyReference> findKeyMountedAt(
      Workload workload, Mount mount, String path, String referrer, SourceLocation location) {
    Optional<YamlMap> volume = workload.volume(mount.volume());
    boolean isWhole = volume
        .filter(each -> each.at("secret", "items") == null)
        .filter(each -> !each.textAt("secret", "optional").equals("true"))
        .isPresent();
    String secret = volume.map(each -> each.textAt("secret", "secretName")).orElse("");
    if (!isWhole || secret.isEmpty() || mount.subPath().contains("$")) {
      return Optional.empty();
    }
    String below = path.equals(mount.path()) ? "" : path.substring(mount.path().length() + 1);
    String key = mount.subPath().isEmpty() ? below : below.isEmpty() ? mount.subPath() : "";
    return key.isEmpty()
        ? Optional.empty()
        : Optional.of(new KeyReference(secret, key, referrer, location));
  }
}
