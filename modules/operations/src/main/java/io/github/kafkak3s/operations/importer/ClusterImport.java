package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.operations.importer.comparison.ClusterComparison;
import io.github.kafkak3s.operations.importer.comparison.Difference;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.Settings;
import io.github.kafkak3s.operations.importer.comparison.WorkloadFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts an imported cluster to kafka.yaml. Values that the compiler or {@code lint} rejects
 * become comments, and default values are omitted. The result is compiled and compared with the old
 * cluster.
 */
public final class ClusterImport {
  private static final int MAX_ROUNDS = 100;
  private static final List<String> RETENTION_BYTES_PATH =
      List.of(KafkaYamlComposer.SPEC, KafkaYamlComposer.CONFIG, KafkaYamlComposer.RETENTION_BYTES);

  /**
   * The cap on a pool's replica count in trial compilations. The import compiles kafka.yaml once
   * per imported value to detect defaults, and no default changes above this size.
   */
  private static final int MAX_TRIAL_REPLICAS = 32;

  /**
   * Matches the JSON pointers of the optional fields in kafka.yaml. Each Kafka setting and each
   * topic counts as a separate field.
   */
  private static final Pattern OPTIONAL_FIELDS = Pattern.compile("/metadata/namespace"
      + "|/spec/(clusterId|clusterDomain|metadataVersion|image|(config|topics|users)/[^/]+)"
      + "|/spec/topics/[^/]+/(partitions|replicationFactor|config/[^/]+)"
      + "|/spec/users/[^/]+/quotas/[^/]+"
      + "|/spec/nodePools/[^/]+/(config/[^/]+|resources|heap|zone|storage/class|"
      + String.join("|", PodFields.COPIED_FIELD_NAMES) + ")");

  /** Matches the Kafka settings that are related to {@code tls} and {@code authentication}. */
  private static final String SECURITY_SETTINGS = "(authorizer|listener\\.name|sasl|ssl)\\..*";

  private static final String TRANSLATED_SETTINGS =
      "authorizer\\.class\\.name|(listener\\.name\\.[^.]+\\.)?"
          + "(ssl\\.((keystore|key|truststore)\\..*|client\\.auth|endpoint\\.identification\\.algorithm)"
          + "|sasl\\.(enabled\\.mechanisms|mechanism\\..*))";

  /**
   * The fields whose differences also become comments, because the plugin's defaults change them
   * although the file shows no value.
   */
  private static final Set<List<String>> COMMENTED_FIELDS = Set.of(
      List.of("metadata"),
      List.of(KafkaYamlComposer.SPEC, "nodePools"),
      List.of(KafkaYamlComposer.SPEC, KafkaYamlComposer.CONFIG, "default.replication.factor"),
      List.of(KafkaYamlComposer.SPEC, KafkaYamlComposer.CONFIG, "min.insync.replicas"));

  private final Function<String, List<Finding>> check;
  private final Function<String, Optional<ManifestModel>> compiler;
  private final Function<ManifestModel, Set<Capability>> prover;

  /**
   * Creates an importer.
   *
   * @param linter returns the compiler and lint findings for a kafka.yaml text
   * @param compiler compiles a kafka.yaml text, or returns empty if it does not compile
   * @param prover returns the capabilities that a bundle is proved to keep when one node fails
   */
  public ClusterImport(
      Function<String, List<Finding>> linter,
      Function<String, Optional<ManifestModel>> compiler,
      Function<ManifestModel, Set<Capability>> prover) {
    this.check = linter;
    this.compiler = compiler;
    this.prover = prover;
  }

  /**
   * Returns the kafka.yaml for a cluster, with its differences from that cluster.
   *
   * @param header the comment lines to put at the top of the file
   * @param agent the value of {@code spec.agent}; if empty, it is true only if a value needs it
   */
  public ImportResult run(ImportedCluster cluster, List<String> header, Optional<Boolean> agent) {
    KafkaYamlDraft draft = KafkaYamlComposer.compose(cluster);
    Map<List<String>, String> corrected = ReplicationFields.fitToBrokers(draft, cluster);
    Map<List<String>, Integer> replicas = new HashMap<>();
    for (List<String> path : draft.leafPaths()) {
      if (path.get(path.size() - 1).equals("replicas")
          && draft.valueAt(path) instanceof Integer pods) {
        replicas.put(path, pods);
        draft.put(Math.min(pods, MAX_TRIAL_REPLICAS), path);
      }
    }
    Set<String> replacedOptions = new TreeSet<>();
    cluster.nodes().forEach(node -> replacedOptions.addAll(node.replacedOptions()));
    Map<List<String>, String> rejected = removeRejectedValues(draft, replacedOptions);
    // Without this value, the compiler would derive a size limit from the disk size.
    boolean lacksSizeLimit = draft.valueAt(RETENTION_BYTES_PATH) == null;
    if (lacksSizeLimit) {
      draft.put(-1, RETENTION_BYTES_PATH);
    }
    if (!replacedOptions.isEmpty()) {
      draft.addComment(
          "These settings were not imported, because the plugin generates their values: "
              + String.join(", ", replacedOptions) + ".",
          Note.END_OF_FILE);
    }
    Optional<ManifestModel> compiled = compiler.apply(draft.toYaml());

    KafkaYamlDraft shortest =
        compiled.map(whole -> removeDefaults(draft, whole)).orElse(draft);
    if (lacksSizeLimit && shortest.valueAt(RETENTION_BYTES_PATH) != null) {
      shortest.addComment(
          "This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the disk size, and Kafka deletes the oldest records beyond that limit.",
          RETENTION_BYTES_PATH);
    }
    replicas.forEach((path, pods) -> shortest.put(pods, path));
    // Set this last, so that a value that needs the agent is reported instead of left out.
    Optional<Difference> agentReason = AgentField.put(shortest, agent, check);
    header.forEach(line -> shortest.addComment(line, List.of()));
    return compareWithSource(cluster, shortest, rejected, corrected, agentReason);
  }

  /**
   * Compiles the draft, compares the bundle with the old cluster, and adds the guarantees.
   *
   * @param rejected the id of the rule that rejected each removed field
   * @param corrected the id of the rule that required each changed field
   * @param agentReason the reason why the import turned the agent on
   */
  private ImportResult compareWithSource(
      ImportedCluster cluster,
      KafkaYamlDraft draft,
      Map<List<String>, String> rejected,
      Map<List<String>, String> corrected,
      Optional<Difference> agentReason) {
    List<Difference> differences = new ArrayList<>();
    agentReason.ifPresent(differences::add);
    Map<List<String>, String> unreported = new LinkedHashMap<>(rejected);
    Optional<ManifestModel> bundle =
        compiler.apply(draft.toYaml()).filter(model -> !model.clusters().isEmpty());
    if (bundle.isPresent()) {
      for (Difference difference :
          ClusterComparison.compare(cluster.source(), WorkloadFacts.ofGenerated(bundle.get()))) {
        String rule = rejected.getOrDefault(difference.path(), corrected.get(difference.path()));
        unreported.remove(difference.path());
        differences.add(rule == null ? difference : difference.withRule(rule));
        if (COMMENTED_FIELDS.contains(difference.path()) || difference.harm() == Harm.KEPT_RISK) {
          draft.addComment(difference.text() + ".", difference.path());
        }
      }
      findRemovedAddresses(cluster, bundle.get().services()).ifPresent(difference -> {
        differences.add(difference);
        draft.addComment(difference.text(), difference.path());
      });
      GuaranteeFields.put(draft, cluster, prover.apply(bundle.get()), differences);
    }
    unreported.forEach((path, rule) -> differences.add(
        new Difference(Harm.OTHER, path, "Values that were left out", String.join(".", path))
            .withRule(rule)));
    if (draft.valueAt(KafkaYamlComposer.CREATE_NAMESPACE) != null) {
      String text =
          "The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.";
      differences.add(new Difference(Harm.OTHER, KafkaYamlComposer.CREATE_NAMESPACE, text));
      draft.addComment(text, KafkaYamlComposer.CREATE_NAMESPACE);
    }
    if (!cluster.canReuseDisks()) {
      differences.add(new Difference(
          Harm.DATA_LOSS,
          List.of(),
          "The new cluster starts with empty disks. To copy the records, see docs/migrating.md"));
      explainNewClusterId(cluster).ifPresent(difference -> {
        differences.add(difference);
        draft.addComment(difference.text(), difference.path());
      });
    }
    cluster.notes().forEach(note -> note.toDifference().ifPresent(differences::add));
    return new ImportResult(draft.toYaml(), differences, bundle.isPresent());
  }

  /** Explains why a cluster with empty disks does not get the old id, if that id is known. */
  private static Optional<Difference> explainNewClusterId(ImportedCluster cluster) {
    String id = Texts.shortenForDisplay(cluster.storedClusterId());
    if (id.isEmpty()) {
      return Optional.empty();
    }
    List<String> path = List.of(KafkaYamlComposer.SPEC, "version");
    if (cluster.hasKnownLogDirectories()) {
      return Optional.of(new Difference(
          Harm.DATA_LOSS,
          path,
          "The old disks cannot be reused, because they store the cluster id %s, which kafka.yaml does not accept (KK2111)."
              .formatted(id)));
    }
    return Optional.of(new Difference(
        Harm.OTHER,
        path,
        "The cluster gets a new id, because two clusters must not share the id %s (KK2111)."
            .formatted(id)));
  }

  /** Lists the client addresses of the old cluster for which no Service is generated. */
  private static Optional<Difference> findRemovedAddresses(
      ImportedCluster cluster, List<Service> generated) {
    Set<String> ending = new LinkedHashSet<>(cluster.addresses());
    List<String> bootstrap = new ArrayList<>();
    for (Service service : generated) {
      for (Service.Port port : service.ports()) {
        String address = service.name() + ":" + port.port();
        ending.remove(address);
        if (service.name().equals(cluster.name() + "-bootstrap")) {
          bootstrap.add(address);
        }
      }
    }
    if (ending.isEmpty()) {
      return Optional.empty();
    }
    String advice =
        bootstrap.isEmpty() ? "" : " Point clients to " + String.join(" or ", bootstrap) + ".";
    return Optional.of(new Difference(
        Harm.CLIENTS,
        List.of(KafkaYamlComposer.SPEC, "listeners"),
        "The new cluster has no Service for " + String.join(", ", ending) + "." + advice));
  }

  /**
   * Removes optional values that cause errors, repeating until no such value remains.
   *
   * @param replacedOptions collects the names of the removed settings that the compiler generates
   *     itself
   * @return the id of the rule that rejected each of the other removed fields
   */
  private Map<List<String>, String> removeRejectedValues(
      KafkaYamlDraft draft, Set<String> replacedOptions) {
    Map<List<String>, String> rejected = new LinkedHashMap<>();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Map<List<String>, Finding> refused = new LinkedHashMap<>();
      for (Finding finding : check.apply(draft.toYaml())) {
        if (finding.severity() == Severity.ERROR) {
          enclosingOptionalField(finding.location().pointer())
              .filter(path -> draft.valueAt(path) != null)
              .ifPresent(path -> refused.merge(path, finding, ClusterImport::moreImportantFinding));
        }
      }
      if (refused.isEmpty()) {
        break;
      }
      refused.forEach((path, finding) -> {
        String name = path.get(path.size() - 1);
        if (isGenerated(name, finding, draft)) {
          replacedOptions.add(name);
        } else {
          draft.addComment(describeRejection(name, draft.valueAt(path), finding), path);
          rejected.put(path, finding.rule().id());
        }
        draft.remove(path);
      });
    }
    return rejected;
  }

  /**
   * Chooses which of two findings for the same field to report. Prefers a finding about a plaintext
   * secret, so that the secret is not copied into the generated comment.
   */
  private static Finding moreImportantFinding(Finding first, Finding second) {
    return second.rule().equals(InputRules.PLAIN_SECRET) ? second : first;
  }

  /** Returns whether a setting was rejected only because the compiler generates its equivalent. */
  private static boolean isGenerated(String name, Finding finding, KafkaYamlDraft draft) {
    boolean isInOAuth = name.contains("oauthbearer")
        && draft.valueAt(List.of(KafkaYamlComposer.SPEC, "oauth")) != null;
    boolean isReplaced = finding.rule().equals(InputRules.COMPILER_MANAGED_PROPERTY)
        && (!name.matches(SECURITY_SETTINGS) || isInOAuth);
    return isReplaced || name.matches(TRANSLATED_SETTINGS);
  }

  private static String describeRejection(String name, Object value, Finding finding) {
    boolean isShown =
        !(value instanceof Map<?, ?>) && !finding.rule().equals(InputRules.PLAIN_SECRET);
    String shown = isShown
        ? SecretMask.mask(name + ": " + Texts.shortenForDisplay(value.toString()), "", false)
        : name;
    return "Left out: " + shown + " (" + finding.rule().id() + ": " + finding.message() + ")";
  }

  /** Returns the path of the nearest optional field at or above a JSON pointer. */
  private static Optional<List<String>> enclosingOptionalField(String pointer) {
    for (int end = pointer.length(); end > 0; end = pointer.lastIndexOf('/', end - 1)) {
      if (OPTIONAL_FIELDS.matcher(pointer.substring(0, end)).matches()) {
        return Optional.of(JsonPointer.tokens(pointer.substring(0, end)));
      }
    }
    return Optional.empty();
  }

  /** Returns a draft without the values whose removal does not change the compiled cluster. */
  private KafkaYamlDraft removeDefaults(KafkaYamlDraft draft, ManifestModel fullModel) {
    KafkaYamlDraft shortest = draft;
    for (List<String> path : draft.leafPaths()) {
      if (path.get(0).equals(KafkaYamlComposer.SPEC)
          && !path.equals(KafkaYamlComposer.AGENT)
          && !KafkaYamlDraft.BULK_FIELDS.contains(path.get(1))) {
        KafkaYamlDraft shorter = shortest.without(path);
        Optional<ManifestModel> other = compiler.apply(shorter.toYaml());
        if (other.isPresent() && areBundlesEquivalent(fullModel, other.get(), path)) {
          shortest = shorter;
        }
      }
    }
    return shortest;
  }

  /**
   * Returns whether two bundles are equivalent, ignoring whether the value at {@code path} is
   * explicit or a default.
   */
  private static boolean areBundlesEquivalent(
      ManifestModel first, ManifestModel second, List<String> path) {
    if (!path.contains(KafkaYamlComposer.CONFIG)) {
      return first.set().texts().equals(second.set().texts());
    }
    // Compare cluster-wide settings on brokers only, because controllers ignore most of them.
    boolean isForAll = path.get(1).equals(KafkaYamlComposer.CONFIG);
    Predicate<KafkaNode> counts = node -> !isForAll || node.isBroker();
    List<KafkaNode> nodes = first.firstNodePerWorkload().stream().filter(counts).toList();
    List<KafkaNode> others =
        second.firstNodePerWorkload().stream().filter(counts).toList();
    boolean isSame = nodes.size() == others.size();
    for (int i = 0; i < nodes.size() && isSame; i++) {
      isSame = effectiveSettings(nodes.get(i), others.get(i))
          .equals(effectiveSettings(others.get(i), nodes.get(i)));
    }
    return isSame;
  }

  /** Returns a node's effective values for all settings that either node declares. */
  private static Map<String, String> effectiveSettings(KafkaNode node, KafkaNode other) {
    Set<String> names = new LinkedHashSet<>();
    for (KafkaNode each : List.of(node, other)) {
      each.effectiveConfig().allProperties().stream().map(NodeProperty::name).forEach(names::add);
    }
    Map<String, String> options = new HashMap<>();
    for (String name : names) {
      String value = node.effectiveConfig().value(name).orElse("");
      options.put(
          name,
          Settings.normalize(node.effectiveConfig().catalogue().findBrokerProperty(name), value));
    }
    return options;
  }
}
