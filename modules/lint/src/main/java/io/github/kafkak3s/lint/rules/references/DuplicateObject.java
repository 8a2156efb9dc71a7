package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashMap;
import java.util.Map;

/**
 * KK1005: reports an object that is defined twice. Duplicate keys in a YAML mapping are reported by
 * the parser instead.
 */
public final class DuplicateObject implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    boolean isBuilt = set.usesKustomize();
    Map<String, K8sObject> first = new HashMap<>();
    for (K8sObject object : set.ownObjects()) {
      if (object.name().isEmpty()) {
        continue;
      }
      K8sObject other = first.putIfAbsent(object.id(), object);
      if (other != null) {
        Reporter.FindingBuilder report = reporter
            .at(object, object.location(), "%s is defined twice".formatted(object.quotedName()))
            .consequence(
                "Kustomize, Argo CD and Flux reject the whole directory with \"already registered id\". kubectl apply uses the last definition")
            .help("remove or rename one of the two objects")
            .failsSync()
            .related(other.location(), "the first definition");
        if (!isBuilt) {
          report.markLatent();
        }
      }
    }
  }
}
