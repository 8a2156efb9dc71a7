package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Updates references to renamed objects at the end of a build. Names inside free text, such as an
 * advertised address, stay unchanged, as they do in Kustomize.
 */
final class NameReferenceUpdater {
  private final Layer layer;
  private final Map<String, Set<BuiltResource>> byEarlierName = new HashMap<>();

  NameReferenceUpdater(Layer layer) {
    this.layer = layer;
    for (BuiltResource resource : layer.resources) {
      for (K8sObject old : resource.before) {
        byEarlierName.computeIfAbsent(old.name(), name -> new LinkedHashSet<>()).add(resource);
      }
    }
  }

  void updateReferences() {
    if (byEarlierName.isEmpty()) {
      return;
    }
    for (YamlNode kind : FieldSpecs.of(layer, "nameReference").specs()) {
      FieldSpecs specs = new FieldSpecs(kind.itemsAt("fieldSpecs"));
      for (BuiltResource referrer : layer.resources) {
        UnaryOperator<YamlNode> edit = reference -> updatedReference(referrer, kind, reference);
        specs.editMatchingFields(
            referrer,
            null,
            value ->
                value instanceof YamlList ? YamlEdits.editEach(value, edit) : edit.apply(value));
      }
    }
  }

  /**
   * Returns a reference with the name replaced by the current name of the referenced object. A
   * reference is either a plain name or a map with a name and a namespace.
   */
  private YamlNode updatedReference(BuiltResource referrer, YamlNode kind, YamlNode reference) {
    String name = reference instanceof YamlMap ? reference.textAt("name") : reference.textAt();
    Set<BuiltResource> named = byEarlierName.getOrDefault(name, Set.of());
    if (!layer.notes.spendBudget(named.size())) {
      layer.spendBudgetPerObject(referrer.object().node(), 1);
      return reference;
    }
    List<BuiltResource> found = named.stream()
        .filter(each -> each.matchesAnyIdentity(old -> FieldSpecs.appliesTo(kind, old)))
        .filter(each -> mayReferTo(referrer.object(), reference, each))
        .toList();
    for (boolean isExact : List.of(false, true)) {
      if (found.size() > 1) {
        found = found.stream()
            .filter(each -> haveMatchingAffixes(each, referrer, isExact))
            .toList();
      }
    }
    if (found.isEmpty()) {
      return reference;
    }
    K8sObject object = found.get(0).object();
    Function<K8sObject, String> id = reference instanceof YamlMap ? K8sObject::id : K8sObject::name;
    if (found.stream().map(BuiltResource::object).map(id).distinct().count() > 1) {
      layer.notes.recordBuildError(
          reference,
          "several objects of the kustomization were named %s %s".formatted(object.kind(), name),
          "give the objects different names in their files");
    }
    UnaryOperator<YamlNode> renamed = YamlEdits.textEdit(old -> object.name());
    if (reference instanceof YamlMap map && !object.namespace().equals(map.textAt("namespace"))) {
      YamlScalar key = map.byName().get("name").key();
      YamlNode namespace = object.namespace().isEmpty() ? null : key.withText(object.namespace());
      return YamlEdits.editAtPath(
          YamlEdits.setAtPath(map, key, namespace, "namespace"), renamed, "name");
    }
    return renamed.apply(YamlEdits.editAtPath(reference, renamed, "name"));
  }

  /**
   * Returns whether a reference may point to the target, based on namespaces and the
   * {@code roleRef} kind.
   */
  private static boolean mayReferTo(K8sObject referrer, YamlNode reference, BuiltResource target) {
    K8sObject object = target.object();
    String own = BuiltResource.effectiveNamespace(referrer);
    String other = BuiltResource.effectiveNamespace(object);
    String wanted = reference.textAt("namespace");
    if (!wanted.isEmpty()
        && !other.isEmpty()
        && !wanted.equals(other)
        && !wanted.equals(BuiltResource.effectiveNamespace(target.before.get(0)))) {
      return false;
    }
    if (reference == referrer.node().at("roleRef", "name")
        && !object.hasKind(referrer.node().textAt("roleRef", "kind"))) {
      return false;
    }
    return K8sObject.mayBeSameNamespace(own, other)
        || object.hasKind("ServiceAccount")
            && referrer.node().itemsAt("subjects").stream()
                .anyMatch(subject -> subject.textAt("namespace").equals(object.namespace()));
  }

  /** Returns whether the most recent name prefixes and suffixes of two objects match. */
  private static boolean haveMatchingAffixes(
      BuiltResource one, BuiltResource other, boolean isExact) {
    return Stream.of("namePrefix", "nameSuffix").allMatch(field -> {
      String own = one.affixes.getOrDefault(field, "");
      String others = other.affixes.getOrDefault(field, "");
      return (own.endsWith(others) || others.endsWith(own))
          && (!isExact || own.isEmpty() == others.isEmpty());
    });
  }
}
