package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.SYNTAX;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNSUPPORTED_VERSION;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.EnvironmentAdvice;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.MergePatch;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses kafka.yaml and reports each error with its source location. */
public final class KafkaFileReader {
  /** The {@code apiVersion} of kafka.yaml. */
  public static final String API_VERSION = "kafka-k3s/v1";

  /** The {@code kind} of kafka.yaml. */
  public static final String KIND = "KafkaCluster";

  /** The field with the per-environment overrides. */
  static final String ENVIRONMENTS = "environments";

  private static final String MANIFEST_INPUT_HELP =
      "to check this manifest, run mvn kafka-k3s:lint -Dkafka-k3s.manifests=%s. To convert "
          + "it to a KafkaCluster, rename the file and run mvn kafka-k3s:init "
          + "-Dkafka-k3s.manifests=<its new name>";

  /** The directory of the GitOps objects, which cannot be used as a cluster or environment name. */
  public static final String RESERVED_DIRECTORY = "gitops";

  /**
   * The top level of kafka.yaml without {@code environments}, optionally with one environment
   * merged in.
   */
  static final class Document extends SpecSection<Document> {
    static final SectionType<Document> SECTION_TYPE = new SectionType<>("a cluster", Document::new);

    static {
      SECTION_TYPE.required(
          "apiVersion", ValueTypes.text(Texts.quote(API_VERSION)), "`" + API_VERSION + "`.");
      SECTION_TYPE.required("kind", ValueTypes.text(Texts.quote(KIND)), "`" + KIND + "`.");
    }

    private static final Field<Document, Metadata> METADATA = SECTION_TYPE.required(
        "metadata",
        Metadata.SECTION_TYPE,
        "The cluster's name, namespace, labels and annotations.");
    private static final Field<Document, KafkaSpec> SPEC =
        SECTION_TYPE.required("spec", KafkaSpec.SECTION_TYPE, "The Kafka cluster's configuration.");

    static final Field<Document, List<Located<IncludeSpec>>> INCLUDE = SECTION_TYPE.optional(
        "include",
        ValueTypes.listOf(IncludeSpec.TYPE),
        "none",
        "Team files with more topics and users. See [teams.md](teams.md).");

    private Document(ParsedEntries values) {
      super(values);
    }
  }

  private KafkaFileReader() {}

  /** Reads and parses a kafka.yaml. See {@link #read(SourceFiles, String, Findings)}. */
  public static Optional<List<KafkaFile>> read(SourceFiles sources, Findings findings) {
    return sources
        .read(sources.kafkaYaml(), findings)
        .flatMap(text -> read(sources, text, findings));
  }

  /** Parses the text of a kafka.yaml whose path is relative to the working directory. */
  public static Optional<List<KafkaFile>> read(String file, String text, Findings findings) {
    return read(new SourceFiles(Path.of(""), Path.of(file)), text, findings);
  }

  /**
   * Parses the text of a kafka.yaml, and the team files that it includes.
   *
   * @return one cluster per environment in file order, or a single cluster if there are no
   *     environments. The result is empty if there are errors. Plaintext secrets are an exception:
   *     they are reported, but the clusters are still returned
   */
  public static Optional<List<KafkaFile>> read(
      SourceFiles sources, String text, Findings findings) {
    if (sources.tests().isPresent()) {
      return sources.tests().get().extendCluster(findings).map(List::of);
    }
    String file = sources.nameOf(sources.kafkaYaml());
    int before = findings.errorCount();
    List<YamlNode> documents = YamlReader.readAll(file, text, YamlLimits.KAFKA_YAML, findings);
    if (findings.errorCount() > before || reportIfKubernetesManifest(file, documents, findings)) {
      return Optional.empty();
    }
    Optional<YamlNode> root = YamlReader.requireSingleDocument(file, documents, findings);
    if (root.isEmpty()) {
      return Optional.empty();
    }
    if (!(root.get() instanceof YamlMap map)) {
      return ValueTypes.reportWrongType(root.get(), "a map that starts with apiVersion", findings);
    }
    SplitValues.reportAll(map, text, findings);
    if (!hasSupportedApiVersionAndKind(map, findings) || findings.errorCount() > before) {
      return Optional.empty();
    }
    Teams teams = Teams.read(sources, map, findings);
    List<KafkaFile> files = new ArrayList<>();
    Map<String, YamlMap.Entry> baseEntries = new LinkedHashMap<>(map.byName());
    YamlMap.Entry environments = baseEntries.remove(ENVIRONMENTS);
    YamlMap base = map.withEntries(baseEntries);
    if (environments == null
        || environments.value() instanceof YamlScalar scalar && scalar.isNull()) {
      YamlMap tree = teams.addTo(base, "", base.emptyMap());
      parseCluster("", SourceLocation.ofFile(file), tree, teams, findings).ifPresent(files::add);
    } else if (environments.value() instanceof YamlMap named) {
      YamlMap expanded = (YamlMap) Document.SECTION_TYPE.expandNameLists(base);
      for (YamlMap.Entry entry : named.entries()) {
        parseEnvironment(expanded, teams, entry, findings).ifPresent(files::add);
      }
      rejectDuplicateClusterIds(files, findings);
      if (named.entries().isEmpty()) {
        findings.add(
            WRONG_TYPE,
            named.location(),
            "the \"environments\" field is empty",
            "add an environment, or remove the field");
      }
    } else {
      ValueTypes.reportWrongType(
          environments.value(),
          "a map",
          "write each environment under its name, as in \"dev: {spec: {…}}\"",
          findings);
    }
    boolean complete = findings.errorCount() == before;
    // Check for plaintext secrets last, so that they do not hide other errors.
    PlaintextSecrets.reportAll(map, findings);
    return complete ? Optional.of(List.copyOf(files)) : Optional.empty();
  }

  /** Reports an error and returns true if any document in kafka.yaml is a Kubernetes manifest. */
  private static boolean reportIfKubernetesManifest(
      String file, List<YamlNode> documents, Findings findings) {
    for (YamlNode document : documents) {
      String version = document.textAt("apiVersion");
      if (version.isEmpty()
          || NearestName.findAmong(version, List.of(API_VERSION)).isPresent()) {
        continue;
      }
      boolean isFirst = document == documents.get(0);
      findings.add(
          isFirst ? UNSUPPORTED_VERSION : SYNTAX,
          document.at("apiVersion").location(),
          "this document is a Kubernetes manifest (%s), but kafka.yaml must contain a %s"
              .formatted(
                  Texts.shortenForDisplay((version + " " + document.textAt("kind")).strip()), KIND),
          isFirst
              ? MANIFEST_INPUT_HELP.formatted(file)
              : "move the manifest to a separate file, and list that file under spec.extraManifests");
      return true;
    }
    return false;
  }

  private static boolean hasSupportedApiVersionAndKind(YamlMap map, Findings findings) {
    if (map.textAt("kind").equals(TeamFile.KIND)) {
      findings.add(
          UNSUPPORTED_VERSION,
          map.locationOf("kind"),
          "this is a team file, which does not describe a cluster",
          "use the kafka.yaml that includes this file. If this file is named kafka.yaml, rename it to kafka-team.yaml");
      return false;
    }
    return checkHeaderField(map, "apiVersion", API_VERSION, findings)
        && checkHeaderField(map, "kind", KIND, findings);
  }

  private static boolean checkHeaderField(
      YamlMap map, String name, String expected, Findings findings) {
    YamlNode node = map.get(name).orElse(null);
    if (node instanceof YamlScalar scalar && !scalar.isNull() && !scalar.text().equals(expected)) {
      findings.add(
          UNSUPPORTED_VERSION,
          node.location(),
          "the %s \"%s\" is not supported".formatted(name, Texts.shortenForDisplay(scalar.text())),
          "set %s to \"%s\"".formatted(name, expected));
      return false;
    }
    return true;
  }

  private static void rejectDuplicateClusterIds(List<KafkaFile> files, Findings findings) {
    Map<String, List<KafkaFile>> byId = new LinkedHashMap<>();
    for (KafkaFile file : files) {
      Optional<String> id = file.spec().optionalValue(KafkaSpec.CLUSTER_ID);
      id.ifPresent(same -> byId.computeIfAbsent(same, any -> new ArrayList<>()).add(file));
    }
    byId.values().stream().filter(same -> same.size() > 1).forEach(same -> {
      SourceLocation location =
          same.get(same.size() - 1).spec().get(KafkaSpec.CLUSTER_ID).location();
      List<String> names = same.stream().map(KafkaFile::environment).toList();
      findings.add(
          WRONG_TYPE,
          location,
          "the environments %s have the same clusterId, so Kafka could not tell their disks apart"
              .formatted(EnvironmentAdvice.joinNames(names, names.size())),
          location.pointer().startsWith("/" + ENVIRONMENTS + "/")
              ? "set a different clusterId, or remove clusterId so that the plugin derives an id for "
                  + "each environment"
              : "if one of these clusters is already running, move clusterId to "
                  + "environments.<name>.spec of that cluster. Otherwise, remove clusterId");
    });
  }

  /**
   * Removes the inherited {@code clusterId} from an environment with a different name or namespace,
   * because it is a different cluster.
   */
  private static YamlMap dropInheritedClusterId(YamlMap base, YamlMap patch, YamlMap merged) {
    YamlMap.Entry spec = merged.byName().get("spec");
    return patch.at("spec", "clusterId") == null
            && spec != null
            && spec.value() instanceof YamlMap fields
            && !nameAndNamespaceOf(base).equals(nameAndNamespaceOf(merged))
        ? merged.withEntry(spec.key(), fields.without("clusterId"))
        : merged;
  }

  private static List<String> nameAndNamespaceOf(YamlMap file) {
    String name = file.textAt("metadata", "name");
    String namespace = file.textAt("metadata", "namespace");
    return List.of(name, namespace.isEmpty() ? name : namespace);
  }

  private static Optional<KafkaFile> parseEnvironment(
      YamlMap base, Teams teams, YamlMap.Entry entry, Findings findings) {
    boolean named = FieldTypes.DNS_LABEL.read(entry.key(), findings).isPresent();
    YamlMap inherited = teams.addTo(base, entry.name(), base.emptyMap());
    if (entry.value() instanceof YamlScalar scalar && scalar.isNull()) {
      return named
          ? parseCluster(entry.name(), entry.keyLocation(), inherited, teams, findings)
          : Optional.empty();
    }
    if (!(entry.value() instanceof YamlMap patch)) {
      return ValueTypes.reportWrongType(entry.value(), "a map with metadata or spec", findings);
    }
    int before = findings.errorCount();
    UnknownFieldReporter.report(Document.SECTION_TYPE, patch, findings);
    if (patch.get(Document.INCLUDE.name()).isPresent()) {
      findings.add(
          TeamRules.INVALID_INCLUDE,
          patch.keyLocationOf(Document.INCLUDE.name()),
          "an environment cannot include files",
          "move \"include\" to the top level. A team file has its own overrides for environments");
    }
    warnAboutNamesWithoutValue(inherited, patch, findings);
    MisnamedPools.report(base, patch, findings);
    YamlMap merged = dropInheritedClusterId(base, patch, MergePatch.apply(base, patch));
    if (findings.errorCount() > before
        || !hasSupportedApiVersionAndKind(merged, findings)
        || !named) {
      return Optional.empty();
    }
    return parseCluster(
        entry.name(),
        entry.keyLocation(),
        teams.addTo(merged, entry.name(), patch),
        teams,
        findings);
  }

  /**
   * Warns about a name without a value that removes nothing. In the base, such a name declares an
   * entry, so the user probably meant the same in the environment.
   */
  static void warnAboutNamesWithoutValue(YamlNode base, YamlMap patch, Findings findings) {
    for (String pointer : List.of("spec/topics", "spec/users", "spec/restore/topics")) {
      String[] path = pointer.split("/", -1);
      for (YamlMap.Entry entry : patch.entriesAt(path)) {
        boolean isEmpty = entry.value() instanceof YamlScalar value
            && value.isNull()
            && value.text().isEmpty();
        if (isEmpty && (base.at(path) == null || base.at(path).at(entry.name()) == null)) {
          String name = Texts.shortenForDisplay(entry.name());
          findings.add(new Finding(
              WRONG_TYPE,
              Severity.WARNING,
              entry.keyLocation(),
              ("\"%s\" is ignored, because it has no value. In an environment, a name without a "
                      + "value removes an inherited entry instead of adding an entry")
                  .formatted(name),
              "write \"%s: {}\" to add the entry".formatted(name)));
        }
      }
    }
  }

  /**
   * Parses one cluster.
   *
   * @param location the source location of the cluster's environment name
   */
  private static Optional<KafkaFile> parseCluster(
      String environment, SourceLocation location, YamlMap tree, Teams teams, Findings findings) {
    Optional<Document> document = Document.SECTION_TYPE.read(tree, findings);
    if (document.isEmpty()) {
      return Optional.empty();
    }
    Metadata metadata = document.get().value(Document.METADATA);
    KafkaFile file = new KafkaFile(
        environment,
        metadata,
        document.get().value(Document.SPEC),
        tree,
        teams.files(),
        teams.environments());
    if (file.directory().equals(RESERVED_DIRECTORY)) {
      findings.add(
          INVALID_NAME,
          environment.isEmpty() ? metadata.get(Metadata.NAME).location() : location,
          "the name \"%s\" is reserved for the directory with the Argo CD and Flux objects"
              .formatted(RESERVED_DIRECTORY),
          "choose another name");
    }
    return Optional.of(file);
  }
}
