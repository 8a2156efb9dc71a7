package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiKinds;
import io.github.kafkak3s.core.kubernetes.ApiVersions;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Optional;

/**
 * KK1010: reports API versions, kinds and fields that the target Kubernetes release does not
 * support.
 */
public final class RemovedApi implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Optional<Integer> target =
        bundle.context().kubernetesVersion().flatMap(ApiVersions::parseMinorVersion);
    int served = target.orElse(ApiVersions.OLDEST_SUPPORTED_MINOR);
    for (K8sObject object : bundle.set().objects()) {
      String version = object.node().textAt("apiVersion");
      Optional<ApiVersions.Removal> removed =
          ApiVersions.findRemoval(version, object.kind(), served);
      if (removed.isPresent()) {
        reporter
            .at(
                object.keyLocationOf("apiVersion"),
                "%s was removed in Kubernetes 1.%s, and these manifests are checked against Kubernetes %s"
                    .formatted(version, removed.get().minor(), formatTargetVersion(target)))
            .consequence(
                "the API server rejects the object with \"no matches for kind\", and the GitOps sync fails")
            .failsSync()
            .help("use " + removed.get().successor());
      } else if (ApiVersions.findRemoval(version, object.kind(), Integer.MAX_VALUE)
          .isEmpty()) {
        checkKindIsServed(object, version, reporter);
      }
      if (target.isPresent()) {
        checkUnsupportedFields(object, target.get(), reporter);
      }
    }
  }

  private static void checkKindIsServed(K8sObject object, String version, Reporter reporter) {
    Optional<ApiKinds.VersionedKind> served = ApiKinds.suggestKind(object.group(), object.kind());
    if (served.isPresent()) {
      boolean isKind = served.get().kind().equals(object.kind());
      reporter
          .at(
              object.locationOf(isKind ? "apiVersion" : "kind"),
              "the apiVersion %s has no kind %s"
                  .formatted(
                      Texts.shortenForDisplay(version), Texts.shortenForDisplay(object.kind())))
          .consequence(
              "the API server rejects the object with \"no matches for kind\", and the GitOps sync fails")
          .failsSync()
          .help(
              isKind
                  ? "write apiVersion: " + served.get().apiVersion()
                  : "write kind: " + served.get().kind());
    }
  }

  private static void checkUnsupportedFields(K8sObject object, int minor, Reporter reporter) {
    for (ApiVersions.GatedField field : ApiVersions.ignoredFields(object.kind(), minor)) {
      String[] path = field.field().split("\\.");
      if (object.node().at(path) != null) {
        reporter
            .at(
                object.keyLocationOf(path),
                "%s requires Kubernetes 1.%s or later, but these manifests are checked against Kubernetes 1.%s"
                    .formatted(field.field(), field.minor(), minor))
            .impact(Impact.OTHER)
            .consequence("the API server silently drops the field")
            .help("remove this field, or raise target.kubernetes");
      }
    }
  }

  private static String formatTargetVersion(Optional<Integer> target) {
    return target
        .map(minor -> "1." + minor)
        .orElse("1." + ApiVersions.OLDEST_SUPPORTED_MINOR + " or later");
  }
}
