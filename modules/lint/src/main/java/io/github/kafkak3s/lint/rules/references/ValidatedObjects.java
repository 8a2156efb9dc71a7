package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;

/** The objects of a bundle, validated against the Kubernetes schema once for all rules. */
record ValidatedObjects(List<ValidatedObject> objects) {
  /** An object with the schema types of its values, and the errors in those values. */
  record ValidatedObject(
      K8sObject object,
      List<TypedValue> values,
      List<SyntaxError> syntaxErrors,
      List<ConstraintError> constraintErrors) {}

  /** A string with invalid syntax, such as a name that is not a DNS label. */
  record SyntaxError(YamlNode node, String message) {}

  /** A violation of any other constraint. The help text is empty if there is no suggestion. */
  record ConstraintError(SourceLocation location, String message, String help) {}

  /** Returns the validated objects of the bundle that the reporter belongs to. */
  static List<ValidatedObject> of(Reporter reporter) {
    return reporter
        .sharedAnalysis(ValidatedObjects.class, ValidatedObjects::validate)
        .objects();
  }

  private static ValidatedObjects validate(ManifestModel bundle) {
    List<ValidatedObject> objects = new ArrayList<>();
    for (K8sObject object : bundle.set().objects()) {
      List<TypedValue> values = TypedValue.allValuesOf(object);
      List<SyntaxError> syntaxErrors = new ArrayList<>();
      List<ConstraintError> constraintErrors = new ArrayList<>();
      new FieldValidator(
              object,
              (node, message) -> syntaxErrors.add(new SyntaxError(node, message)),
              (location, message, help) ->
                  constraintErrors.add(new ConstraintError(location, message, help)))
          .validate(values);
      objects.add(new ValidatedObject(object, values, syntaxErrors, constraintErrors));
    }
    return new ValidatedObjects(objects);
  }
}
