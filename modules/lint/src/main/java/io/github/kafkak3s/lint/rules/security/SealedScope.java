package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;

/**
 * KK8019: reports a SealedSecret or similar resource that creates its Secret under a different name
 * or namespace than the pods expect.
 */
public final class SealedScope implements LintRule {
  private static final String ANNOTATION_PREFIX = "sealedsecrets.bitnami.com/";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    for (K8sObject object : set.ofKind(SecretSource.SEALED_SECRET_KIND)) {
      checkScope(object, reporter);
    }
    List<SecretSource> sources = SecretSource.findAllIn(set.objects());
    boolean isWhole = reporter.hasAllObjectsOfKind("Secret");
    for (Workload workload : bundle.workloads()) {
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        String namespace = workload.object().namespace();
        boolean isElsewhere = !isWhole
            || !reference.kind().equals("Secret")
            || !reference.isNeededBy(workload)
            || bundle.context().findDeclaredSecret(reference.name()).isPresent()
            || sources.stream().anyMatch(source -> source.produces(namespace, reference.name()));
        if (!isElsewhere) {
          sources.stream()
              .filter(source -> !source.object().hasKind("Secret"))
              .forEach(source -> checkMisnamedSecret(workload, reference, source, reporter));
        }
      }
    }
  }

  /**
   * Reports a SealedSecret whose name or namespace differs from its template. A sealed value can be
   * decrypted only under the name and namespace that it was sealed for (Sealed Secrets, "Scopes").
   */
  private static void checkScope(K8sObject object, Reporter reporter) {
    boolean isForAll = hasScopeAnnotation(object, "cluster-wide");
    for (String field : List.of("name", "namespace")) {
      String outer = object.node().textAt("metadata", field);
      String text = object.node().textAt("spec", "template", "metadata", field);
      boolean isFree =
          isForAll || field.equals("name") && hasScopeAnnotation(object, "namespace-wide");
      if (!text.isEmpty() && !outer.isEmpty() && !text.equals(outer) && !isFree) {
        reporter
            .at(
                object,
                object.locationOf("spec", "template", "metadata", field),
                "the %s of %s is %s, but its Secret was sealed for %s"
                    .formatted(field, object.quotedName(), outer, text))
            .consequence(
                "the Sealed Secrets controller cannot decrypt the SealedSecret. No Secret is created, so the pods do not start")
            .help("run kubeseal again with the correct " + field)
            .related(
                object.keyLocationOf("metadata", field), "the " + field + " of the SealedSecret");
      }
    }
  }

  private static boolean hasScopeAnnotation(K8sObject object, String scope) {
    return object.annotations().getOrDefault(ANNOTATION_PREFIX + scope, "").equals("true")
        || object
            .node()
            .textAt("spec", "template", "metadata", "annotations", ANNOTATION_PREFIX + scope)
            .equals("true");
  }

  /**
   * Reports a resource that appears to provide a workload's missing Secret, but creates that Secret
   * in the wrong namespace or under the wrong name.
   */
  private static void checkMisnamedSecret(
      Workload workload, ObjectReference reference, SecretSource source, Reporter reporter) {
    String namespace = workload.object().namespace();
    boolean isElsewhere = source.name().equals(reference.name());
    boolean isRenamed = !isElsewhere
        && source.object().name().equals(reference.name())
        && K8sObject.mayBeSameNamespace(source.object().namespace(), namespace);
    if (isElsewhere || isRenamed) {
      String created = isElsewhere
          ? "in the namespace " + Texts.quote(source.object().namespace())
          : source.name().isEmpty()
              ? "without a name"
              : "with the name " + Texts.quote(source.name());
      String needed = isElsewhere
          ? "in " + Texts.quote(namespace)
          : "with the name " + Texts.quote(reference.name());
      reporter
          .at(
              source.object(),
              isElsewhere
                  ? source.object().keyLocationOf("metadata", "namespace")
                  : source.object().keyLocationOf("spec", "target", "name"),
              "%s creates its Secret %s, but %s needs it %s"
                  .formatted(source.object().quotedName(), created, workload.quotedName(), needed))
          .consequence("the pods do not start, because the Secret that they need does not exist")
          .help(
              isElsewhere
                  ? "set metadata.namespace to the pods' namespace"
                  : "set spec.%s to the name that the pods use"
                      .formatted(
                          source.object().hasKind("Certificate") ? "secretName" : "target.name"))
          .related(reference.location(), reference.referrer());
    }
  }
}
