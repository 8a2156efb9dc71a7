package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.compiler.cluster.ComputedOptions;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.kafka.PluggableClasses;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.ImportedNode.Disk;
import io.github.kafkak3s.operations.importer.ImportedNode.PoolProperties;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Converts an imported cluster to a kafka.yaml draft. */
final class KafkaYamlComposer {
  static final String SPEC = "spec";
  static final String CONFIG = "config";
  static final String RETENTION_BYTES = "log.retention.bytes";
  static final List<String> AGENT = List.of(SPEC, "agent");
  static final List<String> CREATE_NAMESPACE = List.of(SPEC, "namespace", "create");

  private static final Set<String> SECURITY_FIELDS =
      Set.of("tls", "authentication", "networkPolicy");
  static final String POOLS = "nodePools";
  private static final String LISTENERS = "listeners";
  private static final String CLASS_NAME_SETTINGS =
      ".*\\.class(\\.name)?|(kafka\\.metrics|metric)\\.reporters";
  private static final String AUTO_CREATE = "auto.create.topics.enable";

  /**
   * The compiler's default listener ports without TLS. With TLS, {@code TLS_OFFSET} is added to
   * each port.
   */
  private static final int REPLICATION_PORT = 9091;

  private static final int CLIENT_PORT = 9092;
  private static final int CONTROLLER_PORT = 9093;
  private static final int TLS_OFFSET = 3;

  private static final int NEW_QUORUM_SIZE = 3;

  private final ImportedCluster cluster;
  private final KafkaYamlDraft draft = new KafkaYamlDraft();

  private KafkaYamlComposer(ImportedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns a draft with all known values, including values that equal the compiler's defaults. */
  static KafkaYamlDraft compose(ImportedCluster cluster) {
    return new KafkaYamlComposer(cluster).compose();
  }

  private KafkaYamlDraft compose() {
    draft.put(KafkaFileReader.API_VERSION, "apiVersion");
    draft.put(KafkaFileReader.KIND, "kind");
    draft.put(cluster.name(), "metadata", "name");
    draft.put(cluster.namespace(), "metadata", "namespace");
    putMatchingFields(name -> !SECURITY_FIELDS.contains(name));
    draft.put(false, CREATE_NAMESPACE);
    if (cluster.canReuseDisks()) {
      draft.put(false, SPEC, "bootstrap");
    } else if (!cluster.storedClusterId().isEmpty()) {
      draft.remove(List.of(SPEC, ImportedCluster.CLUSTER_ID));
    } else if (cluster.hasKnownLogDirectories()) {
      Disk disk = cluster.nodes().get(0).poolProperties().disk();
      draft.addComment(
          "To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false. In the node pool, also set runAsUser: %s and storage.logDir: %s."
              .formatted(disk.user() > 0 ? disk.user() : "1000", disk.logDir()),
          List.of(SPEC, POOLS));
    }
    Map<String, List<ImportedNode>> pools = groupIntoPools();
    pools.forEach(this::putNodePool);
    resolveTwoControllers(pools);
    if (cluster.nodes().size() > 1) {
      draft.put(true, SPEC, "restarter");
    }
    draft.put(true, AGENT);
    putListeners();
    putMatchingFields(SECURITY_FIELDS::contains);
    cluster.users().forEach((name, user) -> {
      draft.putMapEvenIfEmpty(user, List.of(SPEC, "users", name));
      if (user.containsKey("reads") && List.of(name).equals(user.get("groups"))) {
        // Omit the groups field if it lists only the user's name, because that is the default.
        draft.remove(List.of(SPEC, "users", name, "groups"));
      }
    });
    putKafkaSettings(pools);
    cluster
        .topics()
        .forEach((name, topic) -> draft.putMapEvenIfEmpty(topic, List.of(SPEC, "topics", name)));
    cluster.notes().forEach(note -> draft.addComment(note.toComment(), note.path()));
    return draft;
  }

  /**
   * Handles a quorum of two controllers, which tolerates no failure and does not compile by
   * default. A cluster with empty disks gets a third controller, but existing disks fix the quorum.
   */
  private void resolveTwoControllers(Map<String, List<ImportedNode>> pools) {
    List<ImportedNode> controllers = cluster.nodes().stream()
        .filter(node -> node.poolProperties().roles().contains(Role.CONTROLLER))
        .toList();
    if (controllers.size() != 2) {
      return;
    }
    if (cluster.canReuseDisks()) {
      draft.put(1, SPEC, "podDisruptionBudget");
      draft.addComment(
          "A quorum of two controllers stops during every drain (KK2106).",
          List.of(SPEC, "podDisruptionBudget"));
      return;
    }
    pools.forEach((name, nodes) -> {
      if (nodes.contains(controllers.get(1))) {
        draft.put(nodes.size() + 1, SPEC, POOLS, name, "replicas");
        int addedId = nodes.get(nodes.size() - 1).id() + 1;
        if (cluster.nodes().stream().anyMatch(node -> node.id() == addedId)) {
          int highestId =
              cluster.nodes().stream().mapToInt(ImportedNode::id).max().orElseThrow();
          draft.put(highestId + 1, SPEC, POOLS, name, "firstNodeId");
        }
      }
    });
    draft.addComment(
        "A third controller was added, because two tolerate no failure (KK2106).",
        List.of(SPEC, POOLS));
  }

  private void putMatchingFields(Predicate<String> filter) {
    cluster.fields().forEach((name, value) -> {
      if (filter.test(name)) {
        draft.put(value, SPEC, name);
      }
    });
  }

  /**
   * Groups Kafka nodes into pools. The nodes of a pool have consecutive ids and the same roles,
   * disks, resources and scheduling.
   */
  private Map<String, List<ImportedNode>> groupIntoPools() {
    Map<PoolProperties, List<List<ImportedNode>>> alike = new LinkedHashMap<>();
    for (ImportedNode node : limitNewQuorum(cluster.nodes().stream()
        .sorted(Comparator.comparingInt(ImportedNode::id))
        .toList())) {
      List<List<ImportedNode>> runs =
          alike.computeIfAbsent(node.poolProperties(), shape -> new ArrayList<>());
      List<ImportedNode> last = runs.isEmpty() ? List.of() : runs.get(runs.size() - 1);
      if (last.isEmpty() || last.get(last.size() - 1).id() + 1 != node.id()) {
        last = new ArrayList<>();
        runs.add(last);
      }
      last.add(node);
    }
    List<List<ImportedNode>> all = alike.values().stream().flatMap(List::stream).toList();
    Map<String, List<ImportedNode>> pools = new LinkedHashMap<>();
    for (List<ImportedNode> nodes : all) {
      String name = choosePoolName(nodes, all.size() == 1);
      if (pools.containsKey(name)
          && nodes.get(0).poolProperties().roles().equals(Set.of(Role.BROKER))) {
        name = Role.BROKER.configValue();
      }
      String free = name;
      for (int i = 2; pools.containsKey(free); i++) {
        free = name + "-" + i;
      }
      pools.put(free, nodes);
    }
    return pools;
  }

  /**
   * Keeps the controller role only for the first three nodes if the old cluster has no known KRaft
   * quorum, as with ZooKeeper. Reused disks must keep their roles.
   */
  private List<ImportedNode> limitNewQuorum(List<ImportedNode> nodes) {
    boolean hasQuorum = cluster.source().nodes().stream().anyMatch(NodeFacts::isController);
    if (hasQuorum || cluster.canReuseDisks() || nodes.size() <= NEW_QUORUM_SIZE) {
      return nodes;
    }
    draft.addComment(
        "Three controllers tolerate one failure, so only the first three brokers get that role.",
        List.of(SPEC, POOLS));
    return Stream.concat(
            nodes.stream().limit(NEW_QUORUM_SIZE),
            nodes.stream().skip(NEW_QUORUM_SIZE).map(ImportedNode::asBroker))
        .toList();
  }

  /**
   * Returns the name of a node pool: the name of its workload without the cluster name prefix, so
   * that PVC names stay the same. If the pool's nodes come from several workloads, the pool is
   * named after the cluster or after the nodes' role.
   */
  private String choosePoolName(List<ImportedNode> nodes, boolean isOnly) {
    String home = nodes.get(0).workloadName();
    String start = cluster.name() + "-";
    if (nodes.stream().allMatch(node -> node.workloadName().equals(home))) {
      return home.startsWith(start) ? home.substring(start.length()) : home;
    }
    Set<Role> roles = nodes.get(0).poolProperties().roles();
    return isOnly
        ? cluster.name()
        : roles.size() == 1 ? roles.iterator().next().configValue() : "node";
  }

  private void putNodePool(String name, List<ImportedNode> nodes) {
    PoolProperties shape = nodes.get(0).poolProperties();
    Disk disk = shape.disk();
    if (shape.roles().size() == 1) {
      draft.put(shape.roles().stream().map(Role::configValue).toList(), SPEC, POOLS, name, "roles");
    }
    draft.put(nodes.size(), SPEC, POOLS, name, "replicas");
    draft.put(nodes.get(0).id(), SPEC, POOLS, name, "firstNodeId");
    draft.put(shape.zone(), SPEC, POOLS, name, "zone");
    if (cluster.canReuseDisks() && disk.user() > 0) {
      draft.put(disk.user(), SPEC, POOLS, name, "runAsUser");
    }
    draft.put(disk.size(), SPEC, POOLS, name, "storage", "size");
    draft.put(disk.storageClass(), SPEC, POOLS, name, "storage", "class");
    draft.put(disk.volumes(), SPEC, POOLS, name, "storage", "volumes");
    draft.put(cluster.canReuseDisks() ? disk.logDir() : "", SPEC, POOLS, name, "storage", "logDir");
    draft.put(
        MemoryFields.fillInMissingResources(shape.resources(), shape.heap()),
        SPEC,
        POOLS,
        name,
        "resources");
    draft.put(shape.heap(), SPEC, POOLS, name, "heap");
    shape.scheduling().forEach((field, value) -> draft.put(value, SPEC, POOLS, name, field));
    draft.addComment(disk.comment(), List.of(SPEC, POOLS, name, "storage"));
  }

  /**
   * Adds the Kafka settings to the draft. A setting goes into the cluster-wide config if it has the
   * same value everywhere, and into each pool's config otherwise.
   */
  private void putKafkaSettings(Map<String, List<ImportedNode>> pools) {
    Map<String, Set<String>> values = new LinkedHashMap<>();
    cluster
        .nodes()
        .forEach(node -> node.options()
            .forEach((name, value) ->
                values.computeIfAbsent(name, option -> new TreeSet<>()).add(value)));
    if (!values.containsKey(AUTO_CREATE)) {
      draft.put(true, SPEC, CONFIG, AUTO_CREATE);
      draft.addComment(
          "This is Kafka's default. It is kept because clients may rely on it.",
          List.of(SPEC, CONFIG, AUTO_CREATE));
    }
    values.forEach((name, all) -> {
      if (all.stream().anyMatch(value -> !SecretMask.mask(value, "", false).equals(value))) {
        draft.addComment(
            "Left out: " + name + " (KK0008: its value contains a secret)",
            List.of(SPEC, CONFIG, name));
        return;
      }
      if (name.matches(CLASS_NAME_SETTINGS)
          && !hasCustomImage()
          && all.stream().anyMatch(PluggableClasses::hasThirdPartyClass)) {
        draft.addComment(
            "Left out: " + name + ": " + String.join(", ", all)
                + " (Kafka does not include this class and would not start. To use the class,"
                + " build your own image)",
            List.of(SPEC, CONFIG, name));
        return;
      }
      if (all.contains("")) {
        draft.addComment(
            "Left out: " + name + " (its value is empty)", List.of(SPEC, CONFIG, name));
      }
      if (all.size() == 1 && !isSizeLimitOfSomeBrokers(name)) {
        draft.put(parseScalar(all.iterator().next()), SPEC, CONFIG, name);
        return;
      }
      pools.forEach((pool, nodes) -> {
        List<String> path = List.of(SPEC, POOLS, pool, CONFIG, name);
        List<String> inPool =
            nodes.stream().map(node -> node.options().get(name)).distinct().toList();
        if (inPool.get(0) != null) {
          draft.put(parseScalar(inPool.get(0)), path);
        }
        if (inPool.size() > 1 && ComputedOptions.controllingFieldOf(name).isEmpty()) {
          draft.addComment("The nodes of this pool had different values of " + name + ".", path);
        }
      });
    });
  }

  /**
   * Returns whether a setting is a size limit that must not spread to the brokers that had none.
   */
  private boolean isSizeLimitOfSomeBrokers(String name) {
    return name.equals(RETENTION_BYTES)
        && cluster.nodes().stream()
            .anyMatch(node -> node.poolProperties().roles().contains(Role.BROKER)
                && !node.options().containsKey(name));
  }

  /**
   * Returns whether the image is from a registry other than Docker Hub, and so may contain custom
   * classes.
   */
  private boolean hasCustomImage() {
    return cluster.fields().get("image") instanceof Map<?, ?> image
        && String.valueOf(image.get("repository")).matches("(?!docker\\.io/)[^/]*[.:][^/]*/.*");
  }

  /** Converts numeric and boolean text to typed values, so that they are written without quotes. */
  static Object parseScalar(String text) {
    if (text.equals("true") || text.equals("false")) {
      return Boolean.valueOf(text);
    }
    return text.matches("0|-?[1-9][0-9]{0,17}") ? (Object) Long.valueOf(text) : text;
  }

  /**
   * Adds the listeners to the draft, keeping the client ports unchanged. If the replication or
   * controller listener conflicts with a client port, it is assigned another port.
   */
  private void putListeners() {
    boolean isTls = cluster.listeners().stream().anyMatch(ImportedListener::isEncrypted);
    int offset = isTls ? TLS_OFFSET : 0;
    Set<Integer> ports = new TreeSet<>();
    cluster.listeners().stream()
        .filter(listener -> listener.expose().isEmpty())
        .forEach(listener -> ports.add(listener.port()));
    boolean isDefault = ports.isEmpty() || !isTls && ports.equals(Set.of(CLIENT_PORT));
    if (isDefault) {
      ports.add(CLIENT_PORT + offset);
    }
    Set<Integer> taken = new TreeSet<>(ports);
    taken.addAll(List.of(REPLICATION_PORT + offset, CONTROLLER_PORT + offset));
    Set<String> names = new HashSet<>();
    for (ImportedListener listener : cluster.listeners()) {
      boolean isExposed = !listener.expose().isEmpty();
      if (isExposed || !isDefault) {
        int port = isExposed ? reservePort(listener.port(), taken) : listener.port();
        String name = names.add(chooseListenerName(listener))
            ? chooseListenerName(listener)
            : "CLIENT_" + port;
        draft.put(buildListenerFields(listener, port, isTls), SPEC, LISTENERS, name);
      }
    }
    moveInternalListener("REPLICATION", "brokers", REPLICATION_PORT + offset, ports, taken);
    moveInternalListener("CONTROLLER", "controllers", CONTROLLER_PORT + offset, ports, taken);
  }

  private Map<String, Object> buildListenerFields(
      ImportedListener listener, int port, boolean isTls) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("port", port);
    fields.put("for", "clients");
    if (isTls && !listener.isEncrypted()) {
      fields.put("tls", false);
    } else if (!listener.isAuthenticated() && cluster.fields().containsKey("authentication")) {
      fields.put("authentication", "none");
    }
    if (!listener.certificate().isEmpty()) {
      fields.put("tls", Map.of("secret", listener.certificate()));
    }
    if (!listener.expose().isEmpty()) {
      fields.put("expose", listener.expose());
    }
    return fields;
  }

  /**
   * Reserves and returns the preferred port or, if that is taken, the first free port above the
   * compiler's default ports.
   */
  private static int reservePort(int preferredPort, Set<Integer> usedPorts) {
    int port = preferredPort;
    for (int next = CONTROLLER_PORT + TLS_OFFSET + 1; usedPorts.contains(port); next++) {
      port = next;
    }
    usedPorts.add(port);
    return port;
  }

  /**
   * Assigns another port to the replication or controller listener if a client listener uses its
   * default port.
   */
  private void moveInternalListener(
      String name,
      String purpose,
      int defaultPort,
      Set<Integer> clientPorts,
      Set<Integer> usedPorts) {
    if (clientPorts.contains(defaultPort)) {
      draft.put(reservePort(defaultPort, usedPorts), SPEC, LISTENERS, name, "port");
      draft.put(purpose, SPEC, LISTENERS, name, "for");
    }
  }

  /**
   * Returns the listener's name if it is valid in kafka.yaml and not reserved, or else
   * {@code CLIENT_<port>}.
   */
  private static String chooseListenerName(ImportedListener listener) {
    String name = listener.name().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
    boolean isUsable = name.matches("[A-Z][A-Z0-9]*(_[A-Z0-9]+)*") && name.length() <= 15;
    return isUsable && !name.matches("(REPLICATION|CONTROLLER)(_TLS)?")
        ? name
        : "CLIENT_" + listener.port();
  }
}
