package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.kubernetes.Base64Text;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.references.ValidatedObjects.ConstraintError;
import io.github.kafkak3s.lint.rules.references.ValidatedObjects.ValidatedObject;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * KK1013: reports objects that fail the API server's validation (kubernetes/pkg/apis). Most
 * constraints are rows in {@code values.txt}; this class implements the checks that the table
 * cannot express.
 */
public final class ApiValidation implements LintRule {
  private static final String DEFAULT_HELP = "correct the manifest at this line";
  private static final int MAX_CONFIG_MAP_BYTES = 1 << 20;
  private static final Pattern CONFIG_MAP_KEY =
      Pattern.compile("(?!\\.$|\\.\\.)[-._a-zA-Z0-9]{1,253}");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (ValidatedObject validated : ValidatedObjects.of(reporter)) {
      K8sObject object = validated.object();
      for (ConstraintError error : validated.constraintErrors()) {
        String help = error.help().isEmpty() ? DEFAULT_HELP : error.help();
        report(error.location(), error.message(), help, object, reporter);
      }
      if (object.hasKind("ConfigMap") && ApiGroups.isBuiltIn(object.group())) {
        checkConfigMap(
            object, (location, fault) -> report(location, fault, DEFAULT_HELP, object, reporter));
      }
    }
    for (Workload workload : bundle.workloads()) {
      BiConsumer<SourceLocation, String> faults =
          (location, fault) -> report(location, fault, DEFAULT_HELP, workload.object(), reporter);
      workload.podSpec().mapsAt("volumes").forEach(volume -> checkVolumeSources(volume, faults));
      for (Container container : workload.allContainers()) {
        checkResourceRequests(container.node(), faults);
        container.mounts().forEach(mount -> checkSubPath(workload, mount.node(), faults));
      }
    }
  }

  private static void checkConfigMap(K8sObject object, BiConsumer<SourceLocation, String> faults) {
    for (String field : List.of("data", "binaryData")) {
      for (YamlMap.Entry entry : object.node().entriesAt(field)) {
        String key = entry.name();
        if (!CONFIG_MAP_KEY.matcher(key).matches()) {
          faults.accept(
              entry.keyLocation(), "the key \"%s\" is not a valid file name".formatted(key));
        } else if (field.equals("data") && object.node().at("binaryData", key) != null) {
          faults.accept(
              entry.keyLocation(),
              "the key \"%s\" appears in both data and binaryData".formatted(key));
        }
      }
    }
    checkConfigMapSize(object, faults);
  }

  /**
   * Reports an oversized ConfigMap at the larger of its two fields. Like {@code ValidateConfigMap}
   * in Kubernetes, this method adds the UTF-8 bytes of the values in {@code data} and the decoded
   * bytes of the values in {@code binaryData}. Keys do not count.
   */
  private static void checkConfigMapSize(
      K8sObject object, BiConsumer<SourceLocation, String> faults) {
    long textBytes = object.node().entriesAt("data").stream()
        .mapToLong(entry -> entry.value().textAt().getBytes(StandardCharsets.UTF_8).length)
        .sum();
    long binaryBytes = object.node().entriesAt("binaryData").stream()
        .mapToLong(entry -> Base64Text.decodedLength(entry.value().textAt()))
        .sum();
    if (textBytes + binaryBytes > MAX_CONFIG_MAP_BYTES) {
      faults.accept(
          object.keyLocationOf(binaryBytes > textBytes ? "binaryData" : "data"),
          "the data is larger than 1 MiB");
    }
  }

  /**
   * Reports a volume with more than one source. Null sources do not count, because patches use null
   * to remove a source.
   */
  private static void checkVolumeSources(
      YamlMap volume, BiConsumer<SourceLocation, String> faults) {
    List<String> sources = volume.byName().keySet().stream()
        .filter(key -> volume.at(key) instanceof YamlMap)
        .toList();
    if (sources.size() > 1) {
      faults.accept(
          volume.location(),
          "the volume \"%s\" must have exactly one source, but has %s"
              .formatted(volume.textAt("name"), String.join(", ", sources)));
    }
  }

  /**
   * Reports a subPath that points into a subdirectory of a ConfigMap or Secret volume. Without
   * {@code items}, such a volume has one file per key and no directories.
   */
  private static void checkSubPath(
      Workload workload, YamlMap mount, BiConsumer<SourceLocation, String> faults) {
    String path = mount.textAt("subPath");
    String source = workload.volumeSourceType(mount.textAt("name"));
    if (path.indexOf('/') > 0
        && !List.of(path.split("/")).contains("..")
        && List.of("configMap", "secret").contains(source)
        && workload
            .volume(mount.textAt("name"))
            .orElseThrow()
            .itemsAt(source, "items")
            .isEmpty()) {
      faults.accept(
          mount.locationOf("subPath"),
          "the subPath \"%s\" treats a key as a directory, but each key is mounted as a file"
              .formatted(path));
    }
  }

  private static void checkResourceRequests(
      YamlNode container, BiConsumer<SourceLocation, String> faults) {
    for (YamlMap.Entry request : container.entriesAt("resources", "requests")) {
      Optional<Quantity> asked = Quantity.parse(request.value().textAt());
      Optional<Quantity> limit =
          Quantity.parse(container.textAt("resources", "limits", request.name()));
      if (asked.isPresent() && limit.isPresent() && asked.get().compareTo(limit.get()) > 0) {
        faults.accept(
            request.keyLocation(),
            "the %s request (%s) is higher than the limit (%s)"
                .formatted(
                    request.name(), asked.get().toCanonicalForm(), limit.get().toCanonicalForm()));
      }
    }
  }

  private static void report(
      SourceLocation location, String problem, String help, K8sObject object, Reporter reporter) {
    reporter
        .at(object, location, "%s is invalid: %s".formatted(object.quotedName(), problem))
        .consequence("the API server rejects the object")
        .failsSync()
        .help(help);
  }
}
