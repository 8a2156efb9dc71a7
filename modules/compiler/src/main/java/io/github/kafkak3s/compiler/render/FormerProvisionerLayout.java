package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Supports patches that were written for the provisioner's former pod, which had the init container
 * {@code provision} and the containers {@code idle} and {@code mover}. The Deployment is expanded
 * to that layout, patched, and collapsed again.
 */
final class FormerProvisionerLayout {
  private static final String PROVISION = ProvisionRenderer.PROVISION_CONTAINER_NAME;
  private static final String IDLE = "idle";
  private static final String MOVER = "mover";
  private static final String CONTAINERS = "containers";
  private static final String INIT_CONTAINERS = "initContainers";
  private static final long MIN_MEMORY_LIMIT_BYTES = 128L << 20;

  private final Map<String, Object> deployment;
  private final Map<String, Object> generated;

  /** Creates the layout for the provisioner's unpatched Deployment. */
  FormerProvisionerLayout(Map<String, Object> deployment) {
    this.deployment = deployment;
    this.generated = containers(deployment, CONTAINERS).get(0);
  }

  /**
   * Returns whether an unpatched object is the provisioner's Deployment with a single container.
   */
  static boolean appliesTo(Map<String, Object> object) {
    return "Deployment".equals(object.get("kind"))
        && find(containers(object, CONTAINERS), PROVISION).isPresent();
  }

  /** Returns false if patches that were meant for {@code idle} have broken the provisioner. */
  boolean canRun(Map<String, Object> patched) {
    return find(containers(patched, CONTAINERS), PROVISION)
        .filter(container ->
            String.valueOf(container.get("command")).contains(ProvisionRenderer.MAIN_CLASS))
        .filter(container -> !hasLowMemoryLimit(container))
        .isPresent();
  }

  private static boolean hasLowMemoryLimit(Map<String, Object> container) {
    return Quantity.parse(
            String.valueOf(YamlTrees.valueAt(container, "resources", "limits", "memory")))
        .filter(limit -> limit.amount().longValue() < MIN_MEMORY_LIMIT_BYTES)
        .isPresent();
  }

  Map<String, Object> expand() {
    Map<String, Object> idle = new LinkedHashMap<>(generated);
    idle.put("name", IDLE);
    // The mover's command began with a shell, which matters for the indexes in patches.
    List<Object> command = new ArrayList<>(List.of("/bin/sh", "-c", "", MOVER));
    command.addAll((List<?>) generated.get("command"));
    Map<String, Object> mover = new LinkedHashMap<>(generated);
    mover.putAll(Map.of("name", MOVER, "command", command));
    return withContainers(deployment, List.of(generated), List.of(idle, mover));
  }

  /**
   * Makes the patched init container the first container. It gets the mover's environment and
   * resources, unless its own were patched. Containers that the patches have added are kept.
   */
  Map<String, Object> collapse(Map<String, Object> patched) {
    List<Map<String, Object>> init = containers(patched, INIT_CONTAINERS);
    List<Map<String, Object>> main = containers(patched, CONTAINERS);
    Map<String, Object> provision = new LinkedHashMap<>(find(init, PROVISION).orElse(generated));
    Map<String, Object> mover = find(main, MOVER).orElse(Map.of());
    for (String field : List.of("env", "envFrom", "resources")) {
      if (mover.containsKey(field) && Objects.equals(provision.get(field), generated.get(field))) {
        provision.put(field, mover.get(field));
      }
    }
    if (hasLowMemoryLimit(provision)) {
      // Kubernetes would reject a limit below the request, which used to be lower.
      provision.put("resources", generated.get("resources"));
    }
    init.removeIf(container -> PROVISION.equals(container.get("name")));
    main.removeIf(
        container -> IDLE.equals(container.get("name")) || MOVER.equals(container.get("name")));
    main.add(0, provision);
    return withContainers(patched, init, main);
  }

  private static Optional<Map<String, Object>> find(
      List<Map<String, Object>> containers, String name) {
    return containers.stream()
        .filter(container -> name.equals(container.get("name")))
        .findFirst();
  }

  static List<Map<String, Object>> containers(Map<String, Object> object, String field) {
    List<Map<String, Object>> containers = new ArrayList<>();
    if (YamlTrees.valueAt(object, "spec", "template", "spec", field) instanceof List<?> items) {
      items.forEach(item -> containers.add(copyOf(item)));
    }
    return containers;
  }

  static Map<String, Object> withContainers(
      Map<String, Object> object, List<Map<String, Object>> init, List<Map<String, Object>> main) {
    Map<String, Object> copy = copyOf(object);
    Map<String, Object> pod = copy;
    for (String key : List.of("spec", "template", "spec")) {
      Map<String, Object> child = copyOf(pod.get(key));
      pod.put(key, child);
      pod = child;
    }
    pod.put(CONTAINERS, main);
    pod.put(INIT_CONTAINERS, init);
    pod.remove(INIT_CONTAINERS, List.of());
    return copy;
  }

  private static Map<String, Object> copyOf(Object value) {
    return value instanceof Map<?, ?> map ? Annotations.copyOf(map) : new LinkedHashMap<>();
  }
}
