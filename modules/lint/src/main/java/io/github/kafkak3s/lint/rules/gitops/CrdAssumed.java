package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashSet;
import java.util.Set;

/**
 * KK9016: reports custom resources whose CRDs are not part of K3s. Each API group is reported once.
 */
public final class CrdAssumed implements LintRule {
  private static final String SKIP_DRY_RUN_OPTION = "SkipDryRunOnMissingResource=true";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (bundle.kafkaWorkloads().isEmpty()) {
      return;
    }
    Set<String> known = new HashSet<>();
    bundle
        .set()
        .ofKind("CustomResourceDefinition")
        .forEach(definition -> known.add(definition.node().textAt("spec", "group")));
    for (K8sObject object : bundle.set().objects()) {
      String group = object.group();
      boolean isServed = ApiGroups.isBuiltIn(group)
          || ApiGroups.isInstalledByK3s(group)
          || group.equals("argoproj.io")
          || group.endsWith(".toolkit.fluxcd.io");
      if (!isServed
          && !bundle.set().isImported(object)
          && !object.hasSyncOption(SKIP_DRY_RUN_OPTION)
          && known.add(group)) {
        reporter
            .at(
                object,
                object.location(),
                "%s needs the CustomResourceDefinitions of %s, which K3s does not include"
                    .formatted(object.quotedName(), group))
            .consequence(
                "if those CRDs are not installed, the GitOps sync fails with \"no matches for kind\". The brokers are then not deployed either")
            .help(
                "move this object to a directory that is applied after the CRDs are installed. Alternatively, add the annotation "
                    + K8sObject.ARGO_CD_SYNC_OPTIONS_ANNOTATION + ": " + SKIP_DRY_RUN_OPTION);
      }
    }
  }
}
