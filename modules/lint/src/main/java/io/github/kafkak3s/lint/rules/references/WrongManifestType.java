package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.references.ValidatedObjects.SyntaxError;
import io.github.kafkak3s.lint.rules.references.ValidatedObjects.ValidatedObject;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** KK1004: reports a value of the wrong type or a string with invalid syntax. */
public final class WrongManifestType implements LintRule {
  private static final String CORRECT_VALUE_HELP = "correct the value";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    bundle.set().kustomizations().forEach(each -> checkKustomization(each, reporter));
    for (ValidatedObject validated : ValidatedObjects.of(reporter)) {
      K8sObject object = validated.object();
      for (TypedValue value : validated.values()) {
        Optional<String> fault = ValueTypeCheck.findTypeError(
            value.name(), value.node(), value.type().shape());
        if (fault.isPresent()) {
          DeployToken.adjustFinding(
              value.node(),
              report(value.node(), fault.get(), object, reporter)
                  .help(helpText(value.node(), value.type().shape())));
        }
      }
      for (SyntaxError error : validated.syntaxErrors()) {
        DeployToken.adjustFinding(
            error.node(),
            report(error.node(), error.message(), object, reporter).help(CORRECT_VALUE_HELP));
      }
    }
  }

  /**
   * Checks that the image tags, labels and annotations in a kustomization are strings, as Kustomize
   * requires.
   */
  private static void checkKustomization(K8sObject object, Reporter reporter) {
    List<YamlScalar> texts = new ArrayList<>(object.node().scalarsAt("images"));
    texts.addAll(object.node().scalarsAt("commonLabels"));
    texts.addAll(object.node().scalarsAt("commonAnnotations"));
    object.node().itemsAt("labels").forEach(each -> texts.addAll(each.scalarsAt("pairs")));
    for (YamlScalar text : texts) {
      ValueTypeCheck.findTypeError("", text, ApiFields.Shape.TEXT)
          .ifPresent(fault -> report(text, fault, object, reporter)
              .help(helpText(text, ApiFields.Shape.TEXT))
              .impact(Impact.NOT_APPLIED)
              .consequence("Kustomize rejects the whole kustomization"));
    }
  }

  private static Reporter.FindingBuilder report(
      YamlNode node, String problem, K8sObject object, Reporter reporter) {
    String shown = node instanceof YamlScalar scalar
        ? "\"" + Texts.shortenForDisplay(scalar.text()) + "\", which is "
        : node.describeKind() + ", ";
    return reporter
        .at(
            object,
            node.location(),
            "%s of %s is %s%s"
                .formatted(
                    Texts.shortenForDisplay(TypedValue.path(node)),
                    object.quotedName(),
                    shown,
                    problem))
        .consequence("the API server rejects the object")
        .failsSync();
  }

  /**
   * Returns help text for a value of the wrong type. For a scalar in a string field, the help
   * suggests quoting the value, because such a scalar is invalid only if YAML parses it as another
   * type.
   */
  private static String helpText(YamlNode node, ApiFields.Shape shape) {
    boolean needsString = shape == ApiFields.Shape.TEXT || shape == ApiFields.Shape.BYTES;
    return needsString && node instanceof YamlScalar scalar
        ? "put the value in quotes, as in \"%s\"".formatted(Texts.shortenForDisplay(scalar.text()))
        : CORRECT_VALUE_HELP;
  }
}
