package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.core.diagnostics.InputRules.PATCH_FAILED;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_ENVIRONMENT;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.compiler.spec.PatchOperation.Kind;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.JsonPatch;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.nodes.PeerHostsFile;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Applies the user's patches during one rendering and tracks which targets exist. */
final class PatchApplier {
  private static final List<List<String>> IDENTITY_FIELDS = List.of(
      List.of("apiVersion"),
      List.of("kind"),
      List.of("metadata", "name"),
      List.of("metadata", "namespace"));

  /** Matches the volume, mount path and command that give a pod its copy of the ConfigMap. */
  private static final Pattern CONFIG_COPY_REFERENCE = Pattern.compile(Volumes.CONFIG_COPY_VOLUME
      + "|" + MountPaths.CONFIG_COPY + "|cp .*\\$copy|" + PeerHostsFile.COPY_COMMAND);

  private final List<ObjectPatch> all;
  private final Findings findings;
  private final PatchedEnvVarMerger variables;
  private final Set<String> rendered = new LinkedHashSet<>();

  PatchApplier(List<ObjectPatch> all, boolean appendsVariables, Findings findings) {
    this.variables = new PatchedEnvVarMerger(appendsVariables, findings);
    this.all = all;
    this.findings = findings;
  }

  /** Returns the object with its patches applied. A failing patch is reported and skipped. */
  Map<String, Object> applyTo(Map<String, Object> object) {
    return FormerProvisionerLayout.appliesTo(object) && !all.isEmpty()
        ? applyToProvisioner(object)
        : applyMatchingPatches(object);
  }

  /** The outcome of patching an object without reporting anything. */
  record Trial(Map<String, Object> patched, int errors) {}

  Trial tryOn(Map<String, Object> object) {
    Findings unreported = new Findings();
    Map<String, Object> patched =
        new PatchApplier(all, variables.appendsListValues(), unreported).applyTo(object);
    return new Trial(patched, unreported.errorCount());
  }

  boolean hasPatchesFor(String kind, String name) {
    return all.stream()
        .anyMatch(patch -> patch.kind().equals(kind) && patch.name().equals(name));
  }

  /**
   * Patches the provisioner's pod in its current or its former layout, whichever fits the patches
   * better.
   */
  private Map<String, Object> applyToProvisioner(Map<String, Object> deployment) {
    FormerProvisionerLayout former = new FormerProvisionerLayout(deployment);
    PatchApplier currentTrial =
        new PatchApplier(all, variables.appendsListValues(), new Findings());
    PatchApplier formerTrial = new PatchApplier(all, variables.appendsListValues(), new Findings());
    boolean canRun = former.canRun(currentTrial.applyMatchingPatches(deployment));
    formerTrial.applyMatchingPatches(former.expand());
    if (canRun && currentTrial.fitsAtLeastAsWellAs(formerTrial)) {
      return applyMatchingPatches(deployment);
    }
    return former.collapse(applyMatchingPatches(former.expand()));
  }

  private boolean fitsAtLeastAsWellAs(PatchApplier other) {
    if (findings.hasErrors() != other.findings.hasErrors()) {
      return !findings.hasErrors();
    }
    return findings.sorted().size() <= other.findings.sorted().size();
  }

  private Map<String, Object> applyMatchingPatches(Map<String, Object> object) {
    String kind = String.valueOf(object.get("kind"));
    String target = formatTarget(kind, YamlTrees.valueAt(object, "metadata", "name"));
    rendered.add(target);
    Map<String, Object> patched = object;
    List<ObjectPatch> done = new ArrayList<>();
    for (ObjectPatch patch : all) {
      if (formatTarget(patch.kind(), patch.name()).equals(target)) {
        done.add(patch);
        patched = applyOperations(patched, patch, patch.operations(), findings);
      } else if (targetWithSwappedKind(patch).equals(target)) {
        done.add(patch);
        patched = applyJobOrDeploymentPatch(patched, patch, kind.equals("Deployment"));
      } else if (JarPatches.inherits(target, formatTarget(patch.kind(), patch.name()))) {
        rendered.add(formatTarget(patch.kind(), patch.name()));
        // Errors are reported once, for the ConfigMap that the patch names.
        patched =
            applyOperations(patched, patch, JarPatches.inheritedOperations(patch), new Findings());
      }
    }
    if (done.isEmpty()) {
      return patched;
    }
    if (countConfigCopyReferences(patched) < countConfigCopyReferences(object)) {
      findings.add(
          PATCH_FAILED,
          done.get(0).location(),
          ("the patches for %s remove generated settings that copy the Kafka config from the "
                  + "ConfigMap into the pod, so Kafka would not find its config")
              .formatted(target),
          "change the patches so that they add entries to the generated lists and maps instead "
              + "of replacing them");
    }
    return mergePatchedVariables(patched, done);
  }

  private static long countConfigCopyReferences(Map<String, Object> object) {
    return CONFIG_COPY_REFERENCE.matcher(object.toString()).results().count();
  }

  /** Appends patched environment variables to the container commands that would override them. */
  private Map<String, Object> mergePatchedVariables(
      Map<String, Object> object, List<ObjectPatch> appliedPatches) {
    SourceLocation first = appliedPatches.get(0).location();
    List<PatchOperation> operations = variables.buildMergeOperations(
        toYamlNode(object),
        name -> appliedPatches.stream()
            .flatMap(patch -> patch.operations().stream())
            .filter(operation -> operation.toTree().toString().contains(name))
            .map(PatchOperation::location)
            .findFirst()
            .orElse(first));
    return operations.isEmpty()
        ? object
        : applyOperations(object, appliedPatches.get(0), operations, findings);
  }

  private static String targetWithSwappedKind(ObjectPatch patch) {
    return formatTarget(
        ProvisionerPatchTranslator.swapJobAndDeploymentKind(patch.kind(), patch.name()),
        patch.name());
  }

  /**
   * Applies a patch that targets the provisioner's Job to its Deployment, or vice versa. Operations
   * are applied individually, so an operation that fits only one of the two kinds does not block
   * the others.
   */
  private Map<String, Object> applyJobOrDeploymentPatch(
      Map<String, Object> object, ObjectPatch patch, boolean isDeployment) {
    Map<String, Object> patched = object;
    for (PatchOperation operation : patch.operations()) {
      List<PatchOperation> translated =
          ProvisionerPatchTranslator.translateOperation(operation, isDeployment);
      Findings failures = new Findings();
      if (!translated.isEmpty()) {
        patched = applyOperations(patched, patch, translated, failures);
      }
      if (isDeployment && (translated.isEmpty() || failures.hasErrors())) {
        findings.add(new Finding(
            PATCH_FAILED,
            Severity.WARNING,
            operation.location(),
            ("this patch operation is ignored. It targets the Job %s, which the plugin now "
                    + "generates as a Deployment, and the path %s does not apply to that Deployment")
                .formatted(patch.name(), operation.path()),
            "remove this operation from spec.patches"));
      }
    }
    return patched;
  }

  /** Reports patches whose target does not exist. Call this after all objects are patched. */
  void reportMissingTargets() {
    for (ObjectPatch patch : all) {
      String target = formatTarget(patch.kind(), patch.name());
      if (!rendered.contains(target) && !rendered.contains(targetWithSwappedKind(patch))) {
        String hint = NearestName.didYouMeanHint(target, rendered);
        findings.add(
            UNKNOWN_ENVIRONMENT,
            patch.location(),
            "this patch targets %s, but the plugin generates no such object".formatted(target),
            hint.isEmpty()
                ? "target one of the generated objects: " + String.join(", ", rendered)
                : hint);
      }
    }
  }

  private static Map<String, Object> applyOperations(
      Map<String, Object> object,
      ObjectPatch patch,
      List<PatchOperation> operations,
      Findings findings) {
    YamlNode document = toYamlNode(object);
    for (PatchOperation operation : operations) {
      try {
        rejectUnwritableValue(operation);
        document = JsonPatch.apply(
            document,
            toYamlNode(JarPatches.forProjectedVolume(operation, document).toTree()));
        rejectIdentityChange(toYamlNode(object), document);
      } catch (JsonPatch.Failure failure) {
        findings.add(
            PATCH_FAILED,
            operation.location(),
            "the \"%s\" operation of this patch cannot be applied to %s: %s"
                .formatted(
                    operation.kind().opName(),
                    formatTarget(patch.kind(), patch.name()),
                    failure.getMessage()),
            "");
        return object;
      }
    }
    // The cast is safe: the patched document is still a map, because its kind field was verified
    // above.
    return Annotations.copyOf((Map<?, ?>) YamlTrees.toOrderedTree(document));
  }

  /**
   * Converts a tree to YAML nodes via JSON, which is valid YAML and keeps strings distinct from
   * numbers.
   */
  private static YamlNode toYamlNode(Map<String, Object> tree) {
    return YamlReader.readSingleDocument(
            "", JsonWriter.write(tree), YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  private static void rejectIdentityChange(YamlNode before, YamlNode after)
      throws JsonPatch.Failure {
    for (List<String> field : IDENTITY_FIELDS) {
      String[] path = field.toArray(String[]::new);
      if (after == null || !before.textAt(path).equals(after.textAt(path))) {
        throw new JsonPatch.Failure(
            ("a patch must not change %s, because the file name and references from other objects "
                    + "depend on it")
                .formatted(String.join(".", field)));
      }
    }
  }

  /**
   * Rejects added or replaced values that cannot be written to a manifest, such as null. A
   * {@code test} operation may use any value.
   */
  private static void rejectUnwritableValue(PatchOperation operation) throws JsonPatch.Failure {
    if (operation.kind() == Kind.ADD || operation.kind() == Kind.REPLACE) {
      try {
        YamlWriter.write(operation.value());
      } catch (IllegalArgumentException e) {
        throw new JsonPatch.Failure(
            "its value cannot be written to a manifest (%s). To delete a field, use \"op: remove\""
                .formatted(e.getMessage()));
      }
    }
  }

  private static String formatTarget(Object kind, Object name) {
    return kind + "/" + name;
  }
}
