package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** KK1004: reports a value of the wrong type or a string with invalid syntax. */
public final class WrongManifestType implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    bundle.set().kustomizations().forEach(each -> kustomization(each, reporter));
    for (K8sObject object : bundle.set().objects()) {
      List<TypedValue> values = TypedValue.of(object);
      for (TypedValue value : values) {
        Optional<String> fault =
            ManifestValues.fault(value.name(), value.node(), value.type().shape());
        if (fault.isPresent()) {
          report(value.node(), fault.get(), object, reporter);
        }
      }
      FieldValidator.SyntaxFaults faults = (node, fault) -> report(node, fault, object, reporter);
      new FieldValidator(object, faults, (place, fault, help) -> {}).check(values);
    }
  }

  /**
   * Checks that the image tags, labels and annotations in a kustomization are strings, as Kustomize
   * requires.
   */
  private static void kustomization(K8sObject object, Reporter reporter) {
    List<YamlScalar> texts = new ArrayList<>(object.node().scalarsAt("images"));
    texts.addAll(object.node().scalarsAt("commonLabels"));
    texts.addAll(object.node().scalarsAt("commonAnnotations"));
    object.node().itemsAt("labels").forEach(each -> texts.addAll(each.scalarsAt("pairs")));
    for (YamlScalar text : texts) {
      ManifestValues.fault("", text, ApiFields.Shape.TEXT)
          .ifPresent(fault -> report(text, fault, object, reporter));
    }
  }

  private static void report(YamlNode node, String fault, K8sObject object, Reporter reporter) {
    String shown = node instanceof YamlScalar scalar
        ? Texts.shown(scalar.text()) + ": it is "
        : node.kind() + ", ";
    reporter
        .at(
            node.place(),
            "%s of %s is invalid: %s%s"
                .formatted(Texts.shown(TypedValue.path(node)), object.displayName(), shown, fault))
        .consequence("the API server rejects the object")
        .affectsKafka()
        .help(
            fault.endsWith("not a string")
                ? "quote it: \"%s\"".formatted(Texts.shown(((YamlScalar) node).text()))
                : "correct the value");
  }
}
