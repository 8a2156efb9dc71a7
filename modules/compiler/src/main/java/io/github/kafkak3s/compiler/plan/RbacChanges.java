package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes the Kubernetes permissions that a role or a role binding gains and loses. */
final class RbacChanges {
  /** The fields that these descriptions replace. */
  static final Set<String> FIELDS = Set.of("rules", "subjects", "roleRef.kind", "roleRef.name");

  private static final Set<String> KINDS =
      Set.of("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding");

  /**
   * One verb on one object.
   *
   * @param name the object's name, or an empty string for all objects of the resource
   */
  private record Permission(String verb, String resource, String name) {}

  private RbacChanges() {}

  /**
   * Compares two versions of an object, either of which may be missing. Other kinds have no
   * details.
   */
  static List<Detail> between(Optional<K8sObject> before, Optional<K8sObject> after) {
    K8sObject object = after.or(() -> before).orElseThrow();
    List<Detail> details = new ArrayList<>();
    if (!KINDS.contains(object.kind())) {
      return details;
    }
    String scope = object.hasKind("Role") ? " in the namespace" : "";
    describeExtra(after, before, scope)
        .forEach(text -> details.add(Detail.added("rules", text, "may now " + text)));
    describeExtra(before, after, scope)
        .forEach(text -> details.add(Detail.removed("rules", text, "may no longer " + text)));
    Set<String> was = before.map(RbacChanges::grantsOf).orElse(Set.of());
    Set<String> now = after.map(RbacChanges::grantsOf).orElse(Set.of());
    Keys.onlyIn(now, was)
        .forEach(text -> details.add(Detail.added("subjects", text, "grants " + text)));
    Keys.onlyIn(was, now)
        .forEach(text -> details.add(Detail.removed("subjects", text, "no longer grants " + text)));
    return details;
  }

  /**
   * Returns the permissions that only the first role has, such as "get and delete pods kafka-3".
   */
  private static List<String> describeExtra(
      Optional<K8sObject> role, Optional<K8sObject> other, String scope) {
    Set<Permission> known = other.map(RbacChanges::permissionsOf).orElse(Set.of());
    Map<Permission, List<String>> names = new LinkedHashMap<>();
    for (Permission permission : role.map(RbacChanges::permissionsOf).orElse(Set.of())) {
      Permission onAll = new Permission(permission.verb(), permission.resource(), "");
      if (!known.contains(permission) && !known.contains(onAll)) {
        names.computeIfAbsent(onAll, any -> new ArrayList<>()).add(permission.name());
      }
    }
    Map<String, List<String>> verbsByTarget = new LinkedHashMap<>();
    names.forEach((permission, objects) -> {
      String target = objects.contains("")
          ? "all " + permission.resource() + scope
          : permission.resource() + " " + Texts.joinWithAnd(objects);
      String verb = permission.verb().equals("*") ? "do anything with" : permission.verb();
      verbsByTarget.computeIfAbsent(target, any -> new ArrayList<>()).add(verb);
    });
    return verbsByTarget.entrySet().stream()
        .map(entry -> Texts.joinWithAnd(entry.getValue()) + " " + entry.getKey())
        .toList();
  }

  private static Set<Permission> permissionsOf(K8sObject role) {
    Set<Permission> permissions = new LinkedHashSet<>();
    for (YamlMap rule : role.node().mapsAt("rules")) {
      List<String> names =
          rule.textsAt("resourceNames").isEmpty() ? List.of("") : rule.textsAt("resourceNames");
      for (String verb : rule.textsAt("verbs")) {
        resourcesOf(rule)
            .forEach(resource ->
                names.forEach(name -> permissions.add(new Permission(verb, resource, name))));
        rule.textsAt("nonResourceURLs")
            .forEach(url -> permissions.add(new Permission(verb, "URL", url)));
      }
    }
    return permissions;
  }

  /** Returns the resources as kubectl names them, such as {@code jobs.batch}. */
  private static List<String> resourcesOf(YamlMap rule) {
    return rule.textsAt("apiGroups").stream()
        .flatMap(group -> rule.textsAt("resources").stream()
            .map(resource -> group.isEmpty() ? resource : resource + "." + group))
        .toList();
  }

  private static Set<String> grantsOf(K8sObject binding) {
    String role =
        binding.node().textAt("roleRef", "kind") + " " + binding.node().textAt("roleRef", "name");
    Set<String> grants = new HashSet<>();
    for (YamlMap subject : binding.node().mapsAt("subjects")) {
      String namespace = subject.textAt("namespace");
      grants.add("%s to %s %s%s"
          .formatted(
              role,
              subject.textAt("kind"),
              namespace.isEmpty() ? "" : namespace + "/",
              subject.textAt("name")));
    }
    return grants;
  }
}
