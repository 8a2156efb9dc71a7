package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Set;

/**
 * KK9015: reports a kustomization that modifies a generated bundle. Kustomize renames objects but
 * does not update the advertised listeners, voters and node ids inside them.
 */
public final class UnrelocatableOverlay implements LintRule {
  private static final Set<String> CHANGING =
      Set.of("namespace", "namePrefix", "nameSuffix", "replicas", "commonLabels", "images");
  private static final String MARK = "kafka-k3s/cluster";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (bundle.set().objects().stream().noneMatch(object -> object.labels().containsKey(MARK))) {
      return;
    }
    for (K8sObject kustomization : bundle.set().kustomizations()) {
      for (YamlMap.Entry entry : kustomization.node().entries()) {
        if (CHANGING.contains(entry.name())) {
          report(entry.keyPlace(), entry.name(), reporter);
        }
      }
      for (YamlNode labels : kustomization.node().itemsAt("labels")) {
        if (labels.textAt("includeSelectors").equals("true")
            || labels.textAt("includeTemplates").equals("true")) {
          report(labels.place(), "labels in selectors or templates", reporter);
        }
      }
    }
  }

  private static void report(Place place, String what, Reporter reporter) {
    reporter
        .at(place, "the kustomization changes %s of a generated bundle".formatted(what))
        .consequence("Kustomize does not change advertised listeners, voters, node ids and the"
            + " configuration checksum: the brokers cannot connect to each other, or connect"
            + " to another cluster")
        .help("set it in kafka.yaml instead, for example in an environment, and run generate");
  }
}
