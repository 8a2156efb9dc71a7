package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;

/** KK9011: reports objects that hold data and are not protected from pruning by Argo CD or Flux. */
public final class UnprotectedData implements LintRule {
  private static final String FLUX_PRUNE_ANNOTATION = "kustomize.toolkit.fluxcd.io/prune";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    boolean isOurs = bundle.context().isGenerated();
    boolean byArgo = isOurs || bundle.set().objects().stream().anyMatch(K8sObject::usesArgoCd);
    boolean byFlux = isOurs || bundle.set().objects().stream().anyMatch(K8sObject::usesFlux);
    for (K8sObject object : bundle.set().objects()) {
      if (!holdsData(bundle, object)) {
        continue;
      }
      List<String> missing = new ArrayList<>();
      if (byArgo
          && !object.hasSyncOption("Prune=false")
          && !object.hasSyncOption("Prune=confirm")) {
        missing.add(K8sObject.ARGO_CD_SYNC_OPTIONS_ANNOTATION + ": Prune=false,Delete=false");
      }
      if (byFlux
          && !object
              .annotations()
              .getOrDefault(FLUX_PRUNE_ANNOTATION, "")
              .equalsIgnoreCase("disabled")) {
        missing.add(FLUX_PRUNE_ANNOTATION + ": disabled");
      }
      if (!missing.isEmpty()) {
        reporter
            .at(
                object,
                object.keyLocationOf("metadata"),
                "Argo CD or Flux can prune %s".formatted(object.quotedName()))
            .consequence(
                "if someone removes this object from Git by mistake, pruning immediately and permanently deletes it along with the brokers' data")
            .help("protect the object from pruning by annotating it with "
                + String.join("; ", missing));
      }
    }
  }

  private static boolean holdsData(ManifestModel bundle, K8sObject object) {
    return switch (object.kind()) {
      case "PersistentVolumeClaim", "PersistentVolume" -> true;
      case "Namespace" ->
        bundle.kafkaWorkloads().stream()
            .anyMatch(workload ->
                K8sObject.mayBeSameNamespace(workload.object().namespace(), object.name()));
      default -> false;
    };
  }
}
