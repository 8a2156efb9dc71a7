package io.github.kafkak3s.lint.rules.gitops;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.List;
import java.util.Set;

/** KK9012: reports sync options that recreate objects that hold data, or unbind volumes. */
public final class DangerousSyncOption implements LintRule {
  private static final Set<String> KINDS_WITH_DATA = Set.of("StatefulSet", "PersistentVolumeClaim");
  /**
   * The Argo CD sync option that forces an update. {@code Replace=true} deletes objects only in
   * combination with this option.
   */
  private static final String FORCE_SYNC_OPTION = "Force=true";

  private static final String REPLACE_SYNC_OPTION = "Replace=true";

  private static final String FLUX_FORCE_ANNOTATION = "kustomize.toolkit.fluxcd.io/force";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<K8sObject> objects = bundle.set().objects();
    List<K8sObject> holding = objects.stream()
        .filter(each -> KINDS_WITH_DATA.contains(each.kind()) || ownsStrimziPods(each))
        .toList();
    holding.forEach(object -> checkAnnotations(object, reporter));
    if (!holding.isEmpty()) {
      objects.forEach(object -> checkApplication(object, reporter));
    }
    checkReplacedVolumes(bundle, reporter);
  }

  /** Replacing a volume removes the uid that Kubernetes has added to its {@code claimRef}. */
  private static void checkReplacedVolumes(ManifestModel bundle, Reporter reporter) {
    List<K8sObject> volumes = ReservedVolume.findAllIn(bundle).stream()
        .map(reserved -> reserved.volume().object())
        .filter(volume -> volume.node().at("spec", "claimRef", "uid") == null)
        .toList();
    for (K8sObject volume : volumes) {
      if (volume.hasSyncOption(REPLACE_SYNC_OPTION)) {
        reportReplace(volume, syncOptionsLocation(volume), reporter);
      }
    }
    if (volumes.stream().allMatch(bundle.set()::isImported)) {
      return;
    }
    for (GitOpsDeployer deployer : bundle.set().deployers()) {
      K8sObject application = deployer.object();
      deployer
          .findSyncOption(REPLACE_SYNC_OPTION)
          .ifPresent(location -> reportReplace(application, location, reporter));
    }
  }

  private static void reportReplace(K8sObject object, SourceLocation location, Reporter reporter) {
    reporter
        .at(
            object,
            location,
            "%s is enabled for %s, so Argo CD replaces PersistentVolumes of Kafka"
                .formatted(REPLACE_SYNC_OPTION, object.quotedName()))
        .affectsKafka()
        .consequence(
            "a sync unbinds each replaced volume, so its PVC becomes Lost and its pod stays Pending after the next restart. If the admission policy protects the volumes, the sync fails instead")
        .help("remove Replace=true. If another object needs it, annotate only that object");
  }

  private static SourceLocation syncOptionsLocation(K8sObject object) {
    return object.keyLocationOf(
        "metadata", "annotations", K8sObject.ARGO_CD_SYNC_OPTIONS_ANNOTATION);
  }

  private static boolean ownsStrimziPods(K8sObject object) {
    return StrimziCluster.isKafka(object) || StrimziCluster.isPool(object);
  }

  private static void checkAnnotations(K8sObject object, Reporter reporter) {
    if (object.hasSyncOption(FORCE_SYNC_OPTION)) {
      Reporter.FindingBuilder report =
          report(syncOptionsLocation(object), FORCE_SYNC_OPTION, object, reporter);
      if (object.hasKind("PersistentVolumeClaim") && object.hasSyncOption(REPLACE_SYNC_OPTION)) {
        report
            .severity(ERROR)
            .consequence(
                "every GitOps sync deletes the PVC. Its data is lost as soon as the pod restarts");
      }
    }
    if (object
        .node()
        .textAt("metadata", "annotations", FLUX_FORCE_ANNOTATION)
        .equalsIgnoreCase("enabled")) {
      report(
          object.keyLocationOf("metadata", "annotations", FLUX_FORCE_ANNOTATION),
          "Flux's force option",
          object,
          reporter);
    }
  }

  /**
   * Checks the sync options of an Argo CD Application or a Flux Kustomization. These options apply
   * to every object that the Application or Kustomization manages.
   */
  private static void checkApplication(K8sObject object, Reporter reporter) {
    if (object.hasKind("Application") && object.group().equals("argoproj.io")) {
      for (YamlNode item : object.node().itemsAt("spec", "syncPolicy", "syncOptions")) {
        if (item instanceof YamlScalar option && option.text().equals(FORCE_SYNC_OPTION)) {
          report(option.location(), FORCE_SYNC_OPTION, object, reporter);
        }
      }
    } else if (object.hasKind("Kustomization")
        && object.group().equals("kustomize.toolkit.fluxcd.io")
        && object.node().textAt("spec", "force").equals("true")) {
      report(object.keyLocationOf("spec", "force"), "Flux's force option", object, reporter);
    }
  }

  private static Reporter.FindingBuilder report(
      SourceLocation location, String option, K8sObject object, Reporter reporter) {
    Reporter.FindingBuilder finding = reporter
        .at(object, location, "%s is enabled for %s".formatted(option, object.quotedName()))
        .markLatent();
    if (!KINDS_WITH_DATA.contains(object.kind())
        && reporter.bundle().set().objects().stream()
            .anyMatch(DangerousSyncOption::ownsStrimziPods)) {
      return finding
          .consequence(
              "if the API server rejects a change, even a typo, the GitOps sync deletes and recreates the object. A Kafka or KafkaNodePool resource loses all its pods, and with deleteClaim also its data")
          .help("remove the force option");
    }
    return finding
        .consequence(
            "if the API server rejects a change, even a typo, the GitOps sync deletes and recreates the object. A StatefulSet loses all its pods, and a PVC loses its data")
        .help(
            "remove the force option. To change an immutable field, run kubectl delete statefulset --cascade=orphan instead");
  }
}
