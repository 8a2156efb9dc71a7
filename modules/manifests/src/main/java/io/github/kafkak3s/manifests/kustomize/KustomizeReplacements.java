package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.JsonPatch;
import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates {@code replacements} and {@code vars}, which copy values between objects. */
record KustomizeReplacements(Layer layer, KustomizeInputFiles files, String directory) {
  /** Matches one segment of a field path such as {@code containers.[name=kafka].image}. */
  private static final Pattern PATH_SEGMENT = Pattern.compile("\\[[^\\]]*+]|(?:\\\\\\.|[^.])++");

  private static final Pattern VAR_REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^()]*+)\\)");

  /**
   * A traversal that follows a field path and edits the values at its end.
   *
   * @param locationNode the YAML node whose source location is given to newly created fields, or
   *     null to never create fields
   * @param isExact whether a filter such as {@code [name=a]} requires an exact match, as it does in
   *     a replacement's source, rather than a regular expression match
   */
  private record FieldPathEditor(
      YamlScalar locationNode, boolean isExact, UnaryOperator<YamlNode> edit) {
    /**
     * Returns {@code node} with the values at the path edited. A null node represents an absent
     * field.
     */
    YamlNode editAtPath(YamlNode node, List<String> path) {
      if (path.isEmpty()) {
        return edit.apply(node);
      }
      String step = path.get(0);
      List<String> rest = path.subList(1, path.size());
      if (node instanceof YamlList || node == null && step.matches("\\d+|.*=.*")) {
        return editListItems(node == null ? locationNode.emptyList() : (YamlList) node, step, rest);
      }
      if (!((node == null ? locationNode.emptyMap() : node) instanceof YamlMap map)) {
        return node;
      }
      YamlMap.Entry old = map.byName().get(step);
      return old == null
          ? locationNode == null
              ? map
              : map.withEntry(locationNode.withText(step), editAtPath(null, rest))
          : map.withEntry(old.key(), editAtPath(old.value(), rest));
    }

    private YamlNode editListItems(YamlList list, String step, List<String> rest) {
      String[] pair = step.split("=", 2);
      List<YamlNode> items = new ArrayList<>(list.items());
      boolean isFound = false;
      for (int i = 0; i < items.size(); i++) {
        String text = pair[0].isEmpty() ? items.get(i).textAt() : items.get(i).textAt(pair[0]);
        if (pair.length == 1
            ? step.equals("*") || step.equals(Integer.toString(i))
            : isExact
                ? text.equals(pair[1])
                : KustomizeTarget.matchesRegex(".*(?:" + pair[1] + ").*", text)) {
          items.set(i, editAtPath(items.get(i), rest));
          isFound = true;
        }
      }
      if (!isFound && locationNode != null && pair.length > 1) {
        YamlScalar value = locationNode.withText(pair[1]);
        items.add(editAtPath(
            pair[0].isEmpty()
                ? value
                : locationNode.emptyMap().withEntry(locationNode.withText(pair[0]), value),
            rest));
      } else if (locationNode != null && step.equals(Integer.toString(items.size()))) {
        items.add(editAtPath(null, rest));
      }
      return list.withItems(items);
    }
  }

  private static List<String> splitFieldPath(String path) {
    return PATH_SEGMENT
        .matcher(path.isEmpty() ? "metadata.name" : path)
        .results()
        .map(step -> step.group().replaceAll("^\\[(.*)]$", "$1").replace("\\.", "."))
        .limit(YamlLimits.KAFKA_YAML.depth())
        .toList();
  }

  /** Returns the first value at a field path, and reports an error if there is none. */
  private static Optional<YamlNode> readFieldValue(
      Layer layer, BuiltResource source, YamlNode entry, String path) {
    List<YamlNode> found = new ArrayList<>();
    new FieldPathEditor(null, true, value -> found.add(value) ? value : null)
        .editAtPath(source.object().node(), splitFieldPath(path));
    found.removeIf(YamlEdits::isNull);
    if (found.isEmpty()) {
      reportMissingField(layer, source, entry, path);
    }
    return found.stream().findFirst();
  }

  private static void reportMissingField(
      Layer layer, BuiltResource resource, YamlNode node, String path) {
    if (!resource.isUnknown && resource.gap == null) {
      layer.notes.recordBuildError(
          node,
          "%s has no field %s"
              .formatted(resource.object().quotedName(), Texts.shortenForDisplay(path)),
          path.matches(".*\\w\\[.*")
              ? "refer to a list item by index or name, as in containers.0 or containers.[name=kafka]"
              : "correct the path");
    }
  }

  /**
   * Returns a replacement's source object, and reports an error unless exactly one object matches.
   */
  private Optional<BuiltResource> findSourceObject(YamlNode source) {
    KustomizeTarget target = new KustomizeTarget(source);
    List<BuiltResource> found = layer.findResources(target::matchesIdentity);
    if (found.size() != 1) {
      layer.reportNoMatch(
          BuildEffect.REJECTED,
          source,
          "the source of a replacement must select exactly one object, but it selects %s (%s)"
              .formatted(found.size(), target),
          "copy the kind and name from the file that defines the source object. In objref, also copy its apiVersion");
    }
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** Applies an entry of {@code replacements}. */
  void apply(YamlNode entry) {
    if (entry.at("path") == null) {
      applyReplacement(entry);
      return;
    }
    for (YamlNode document : files.documents(layer, directory, entry.at("path"), false)) {
      new KustomizationSchema(layer.notes, false)
          .validateDocuments(
              "replacement", document instanceof YamlList list ? list.items() : List.of(document))
          .forEach(this::applyReplacement);
    }
  }

  private void applyReplacement(YamlNode entry) {
    YamlNode source = entry.at("source");
    if (source == null && entry.at("sourceValue") == null || entry.at("targets") == null) {
      layer.notes.recordBuildError(
          entry, "a replacement needs source and targets", "add the missing source or targets");
      return;
    }
    Optional<YamlNode> value = source == null
        ? Optional.of(entry.at("sourceValue"))
        : findSourceObject(source)
            .flatMap(found -> readFieldValue(layer, found, source, source.textAt("fieldPath")))
            .flatMap(whole -> extractDelimitedPart(whole, source));
    for (YamlNode target : entry.itemsAt("targets")) {
      if (!(target.at("select") instanceof YamlMap select)) {
        layer.notes.recordBuildError(
            target,
            "this replacement target has no select field",
            "add a select field to the target");
        continue;
      }
      List<BuiltResource> selected = layer.spendBudgetPerObject(target, 4)
          ? findTargets(select, target.itemsAt("reject"))
          : List.of();
      List<YamlNode> paths = target.itemsAt("fieldPaths");
      if (value.isEmpty()) {
        layer.notes.markUnresolved(selected, entry, "the value of a replacement");
      }
      for (BuiltResource resource : value.isEmpty() ? List.<BuiltResource>of() : selected) {
        for (YamlNode path : paths.isEmpty() ? List.of(target.emptyText()) : paths) {
          writeTargetField(resource, path.emptyText().withText(path.textAt()), value.get(), target);
        }
      }
    }
  }

  private List<BuiltResource> findTargets(YamlMap select, List<YamlNode> rejects) {
    KustomizeTarget target = new KustomizeTarget(select);
    List<BuiltResource> selected = new ArrayList<>(layer.findResources(target::matchesIdentity));
    selected.removeIf(resource -> !target.matchesSelectors(resource.object()));
    for (YamlNode each : rejects) {
      if (each instanceof YamlMap map) {
        KustomizeTarget reject = new KustomizeTarget(map);
        int ofId =
            map.without("labelSelector").without("annotationSelector").entries().size();
        selected.removeIf(
            resource -> ofId > 0 && resource.matchesAnyIdentity(reject::matchesIdentity)
                || ofId < map.entries().size() && reject.matchesSelectors(resource.object()));
      }
    }
    return selected;
  }

  private static List<String> splitAtDelimiter(YamlNode value, YamlNode entry) {
    String delimiter = Pattern.quote(entry.textAt("options", "delimiter"));
    return new ArrayList<>(List.of(value.textAt().split(delimiter, -1)));
  }

  private static int delimiterIndex(YamlNode entry) {
    String index = entry.textAt("options", "index");
    return index.isEmpty() ? 0 : Integer.parseInt(index);
  }

  private Optional<YamlNode> extractDelimitedPart(YamlNode value, YamlNode source) {
    if (source.textAt("options", "delimiter").isEmpty()) {
      return Optional.of(value);
    }
    List<String> parts = splitAtDelimiter(value, source);
    if (delimiterIndex(source) < 0 || delimiterIndex(source) >= parts.size()) {
      layer.notes.recordBuildError(
          source,
          "after splitting at the delimiter, the value has no part with the index "
              + delimiterIndex(source),
          "correct the index");
      return Optional.empty();
    }
    return Optional.of(
        YamlEdits.textEdit(whole -> parts.get(delimiterIndex(source))).apply(value));
  }

  /**
   * Writes a value to a target field. An existing field keeps its type; a new field is typed like
   * an unquoted YAML scalar.
   */
  private void writeTargetField(
      BuiltResource resource, YamlScalar path, YamlNode value, YamlNode target) {
    if (!layer.spendBudgetPerObject(target, 0)) {
      return;
    }
    List<YamlNode> found = new ArrayList<>();
    UnaryOperator<YamlNode> edit = old -> {
      found.add(old);
      if (!(value instanceof YamlScalar) || old != null && !(old instanceof YamlScalar)) {
        return value;
      }
      String text = value.textAt();
      String delimiter = target.textAt("options", "delimiter");
      if (!delimiter.isEmpty()) {
        List<String> parts = splitAtDelimiter(old == null ? path.withText("") : old, target);
        int at = delimiterIndex(target);
        if (at >= 0 && at < parts.size()) {
          parts.remove(at);
        }
        parts.add(Math.max(0, Math.min(at, parts.size())), text);
        text = String.join(delimiter, parts);
      }
      boolean isText =
          old instanceof YamlScalar scalar && YamlTrees.toSortedTree(scalar) instanceof String;
      if (old instanceof YamlScalar scalar && !isText && !keepsFieldType(scalar, path, text)) {
        layer.notes.recordBuildError(
            path,
            "the replacement changes the type of " + Texts.shortenForDisplay(path.text()),
            "put a quoted placeholder in the target field, or correct the source of the replacement");
      }
      return isText ? path.withText(text) : path.withPlainText(text);
    };
    boolean isCreated = target.textAt("options", "create").equals("true");
    YamlNode changed = new FieldPathEditor(isCreated ? path : null, false, edit)
        .editAtPath(resource.object().node(), splitFieldPath(path.text()));
    if (found.isEmpty()) {
      reportMissingField(layer, resource, path, path.text());
      return;
    }
    try {
      // Copying an object into itself doubles its size each time, so subtract the size of the
      // result from the work budget.
      int size = value instanceof YamlScalar
          ? value.textAt().length()
          : JsonPatch.sizeWithinLimits(changed);
      if (layer.notes.spendBudget(found.size() * (size / 10L + 1))) {
        resource.replaceWith(changed);
      } else {
        layer.spendBudgetPerObject(target, 1);
      }
    } catch (JsonPatch.Failure e) {
      layer.spendBudgetPerObject(target, Integer.MAX_VALUE);
    }
  }

  /**
   * Returns whether replacing a field's value with the given text preserves its type (null, boolean
   * or number). Always returns true for annotations, which accept any text.
   */
  private static boolean keepsFieldType(YamlScalar old, YamlScalar path, String text) {
    return path.text().startsWith("metadata.annotations")
        || old.isNull() == old.withPlainText(text).isNull()
            && ScalarTypes.implicitType(old)
                .equals(ScalarTypes.implicitType(old.withPlainText(text)));
  }

  /** Registers an entry of {@code vars}. Its value is read at the end of the build. */
  void declareVar(YamlNode entry) {
    findSourceObject(entry.at("objref") == null ? entry : entry.at("objref"))
        .ifPresentOrElse(
            source -> layer.addVar(entry, source),
            () -> layer.notes.markUnresolved(layer.resources, entry, "the value of a variable"));
  }

  /** Replaces {@code $(NAME)} with the values of {@code vars}, and {@code $$} with {@code $}. */
  static void expandVars(Layer layer) {
    Map<String, YamlNode> values = new HashMap<>();
    layer.vars.forEach((entry, source) -> readFieldValue(
            layer, source, entry, entry.textAt("fieldref", "fieldPath").strip().replace("[", ".["))
        .filter(YamlScalar.class::isInstance)
        .ifPresentOrElse(
            value -> values.put(entry.textAt("name"), value),
            () -> layer.notes.markUnresolved(layer.resources, entry, "the value of a variable")));
    UnaryOperator<YamlNode> edit = old -> {
      Matcher uses = VAR_REFERENCE.matcher(old.textAt());
      if (uses.matches()
          && values.get(uses.group(1)) instanceof YamlScalar value
          && value.isPlain()) {
        return ((YamlScalar) old).withPlainText(value.text());
      }
      return YamlEdits.textEdit(text -> uses.replaceAll(use -> {
            YamlNode value = values.get(use.group(1));
            boolean isKnown =
                value != null && layer.notes.spendBudget(value.textAt().length());
            return Matcher.quoteReplacement(
                isKnown ? value.textAt() : use.group(1) == null ? "$" : use.group());
          }))
          .apply(old);
    };
    FieldSpecs specs = FieldSpecs.of(layer, "varReference");
    layer.resources.forEach(
        each -> specs.editMatchingFields(each, null, value -> YamlEdits.editEach(value, edit)));
  }
}
