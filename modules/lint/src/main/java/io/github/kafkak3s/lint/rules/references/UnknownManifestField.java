package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiFields.Shape;
import io.github.kafkak3s.core.kubernetes.ApiFields.Type;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.references.ValidatedObjects.ValidatedObject;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;

/** KK1003: reports a field, at any depth, that the object's kind does not define. */
public final class UnknownManifestField implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (ValidatedObject validated : ValidatedObjects.of(reporter)) {
      K8sObject object = validated.object();
      for (TypedValue value : validated.values()) {
        Type type = value.type();
        for (YamlMap.Entry entry : value.node().entriesAt()) {
          if (type.shape() == Shape.OBJECT
              && type.fieldType(entry.name()) == null
              && !isSopsMetadata(entry, object)) {
            report(entry, type, object, reporter);
          }
        }
      }
    }
  }

  /**
   * Returns whether an entry is the top-level {@code sops} metadata, which is removed on
   * decryption.
   */
  private static boolean isSopsMetadata(YamlMap.Entry entry, K8sObject object) {
    return entry.name().equals("sops") && object.node().at("sops") == entry.value();
  }

  private static void report(YamlMap.Entry entry, Type type, K8sObject object, Reporter reporter) {
    String hint = NearestName.didYouMeanHint(entry.name(), type.fields().keySet());
    reporter
        .at(
            object,
            entry.keyLocation(),
            "unknown field %s in %s"
                .formatted(
                    Texts.shortenForDisplay(TypedValue.path(entry.value())), object.quotedName()))
        .failsSync()
        .consequence(
            "kubectl and server-side apply reject the object. Clients that skip validation silently drop the field")
        .help(
            hint.isEmpty() ? "remove this field, or move it under the correct parent field" : hint);
  }
}
