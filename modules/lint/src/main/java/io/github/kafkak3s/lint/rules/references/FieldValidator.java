package io.github.kafkak3s.lint.rules.references;

import static io.github.kafkak3s.core.kubernetes.FieldValidationRules.isMissingOrEmpty;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.kubernetes.FieldConflict;
import io.github.kafkak3s.core.kubernetes.FieldSyntax;
import io.github.kafkak3s.core.kubernetes.FieldValidationRules;
import io.github.kafkak3s.core.kubernetes.FieldValidationRules.FieldConstraint;
import io.github.kafkak3s.core.kubernetes.FieldValidationRules.TypeConstraints;
import io.github.kafkak3s.core.kubernetes.Names;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/**
 * Validates the field values of an object against the API server's constraints.
 *
 * @param object the object to validate
 * @param syntaxErrors the callback for strings that have invalid syntax
 * @param errors the callback for all other errors
 */
record FieldValidator(K8sObject object, SyntaxErrorHandler syntaxErrors, ErrorHandler errors) {
  /** Receives strings that have invalid syntax. */
  interface SyntaxErrorHandler {
    void add(YamlNode node, String message);
  }

  /**
   * Receives validation errors other than syntax errors. The help text is empty if there is no
   * suggestion.
   */
  interface ErrorHandler {
    void add(SourceLocation location, String message, String help);
  }

  /**
   * Validates the object's values and its name.
   *
   * @param values all values of the object
   */
  void validate(List<TypedValue> values) {
    for (TypedValue value : values) {
      // Skip the status, because the API server ignores it in a manifest. Only Kubernetes
      // controllers write it.
      if (value.node() instanceof YamlMap map && !map.pointer().startsWith("/status")) {
        checkTypeConstraints(value, map, FieldValidationRules.constraintsFor(value.type()));
      } else if (value.isEmptyItem()
          && FieldValidationRules.constraintsFor(value.type()).requiresAnyField()) {
        errors.add(
            value.location(),
            value.path() + " is empty",
            "remove the empty list item, or add its fields");
      }
    }
    if (ApiGroups.isBuiltIn(object.group())) {
      checkName();
    }
  }

  private void checkTypeConstraints(TypedValue value, YamlMap map, TypeConstraints demands) {
    for (FieldConstraint demand : demands.fields()) {
      YamlNode field = map.at(demand.field());
      if (!isMissingOrEmpty(field)) {
        checkValue(field, demand);
      } else if (demand.isRequired()) {
        errors.add(
            value.location(),
            "%s lacks the required field %s".formatted(describePath(value), demand.field()),
            "");
      }
    }
    for (FieldConflict conflict : demands.conflicts()) {
      conflict.reportIfPresent(
          map, value.location(), (location, fault) -> errors.add(location, fault, ""));
    }
    long count =
        demands.exactlyOneOf().stream().filter(each -> isSet(map, each)).count();
    if (!demands.exactlyOneOf().isEmpty() && count != 1) {
      errors.add(
          value.location(),
          "%s needs exactly one of %s, but has %s"
              .formatted(
                  describePath(value),
                  String.join(", ", demands.exactlyOneOf()),
                  count == 0 ? "none" : count),
          "");
    }
    if (!demands.atLeastOneOf().isEmpty()
        && demands.atLeastOneOf().stream().noneMatch(each -> isSet(map, each))) {
      errors.add(
          value.location(),
          "%s needs at least one of %s"
              .formatted(describePath(value), String.join(", ", demands.atLeastOneOf())),
          "");
    }
  }

  private void checkValue(YamlNode node, FieldConstraint demand) {
    if (node instanceof YamlList list) {
      list.items().forEach(item -> checkValue(item, demand));
    } else if (node instanceof YamlMap map && demand.syntax().isPresent()) {
      checkMapEntries(map, demand.syntax().get());
    } else if (node instanceof YamlScalar scalar
        && !ValueTypeCheck.containsSubstitutionVariable(scalar)) {
      demand.syntax().ifPresent(each -> checkSyntax(scalar, each));
      Optional<String> fault = demand.validationError(scalar.text());
      if (fault.isPresent() && DeployToken.findIn(scalar).isPresent()) {
        syntaxErrors.add(scalar, "not an allowed value");
      } else if (fault.isPresent()) {
        errors.add(
            scalar.location(),
            "the value \"%s\" of %s %s"
                .formatted(
                    Texts.shortenForDisplay(scalar.text()), TypedValue.path(scalar), fault.get()),
            NearestName.didYouMeanHint(scalar.text(), demand.choices()));
      }
    }
  }

  private void checkMapEntries(YamlMap map, FieldSyntax values) {
    for (YamlMap.Entry entry : map.entries()) {
      Optional<String> fault =
          values.appliesToMap() ? Names.checkLabelKey(entry.name()) : Optional.empty();
      if (fault.isPresent()) {
        syntaxErrors.add(
            entry.value(),
            "under the key \"%s\", which is %s".formatted(entry.name(), fault.get()));
      }
      if (entry.value() instanceof YamlScalar scalar) {
        checkSyntax(scalar, values);
      }
    }
  }

  private void checkSyntax(YamlScalar scalar, FieldSyntax expected) {
    if (!scalar.isNull() && !ValueTypeCheck.containsSubstitutionVariable(scalar)) {
      expected.validationError(scalar.text()).ifPresent(fault -> syntaxErrors.add(scalar, fault));
    }
  }

  /**
   * Validates the object's name. Services and Namespaces need a DNS label; RBAC objects and
   * PodDisruptionBudgets accept any text.
   */
  private void checkName() {
    YamlNode name = object.node().at("metadata", "name");
    if (isMissingOrEmpty(name)) {
      if (isMissingOrEmpty(object.node().at("metadata", "generateName"))) {
        errors.add(object.location(), "metadata.name is missing", "");
      }
    } else if (name instanceof YamlScalar scalar) {
      switch (object.kind()) {
        case "Service", "Namespace" -> checkSyntax(scalar, FieldSyntax.LABEL);
        case "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "PodDisruptionBudget" -> {}
        default -> checkSyntax(scalar, FieldSyntax.NAME);
      }
    }
    for (YamlNode claim : object.node().itemsAt("spec", "volumeClaimTemplates")) {
      if (claim.at("metadata", "name") instanceof YamlScalar scalar) {
        checkSyntax(scalar, FieldSyntax.NAME);
      }
    }
  }

  private static String describePath(TypedValue value) {
    return value.path().isEmpty() ? "the object" : value.path();
  }

  /**
   * Returns whether a field is set. An empty map such as {@code sleep: {}} counts as set, but an
   * empty string or 0 does not.
   */
  private static boolean isSet(YamlMap map, String field) {
    YamlNode node = map.at(field);
    return node instanceof YamlScalar ? !List.of("", "0").contains(node.textAt()) : node != null;
  }
}
