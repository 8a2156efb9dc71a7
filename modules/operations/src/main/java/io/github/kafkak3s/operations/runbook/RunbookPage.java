package io.github.kafkak3s.operations.runbook;

import static io.github.kafkak3s.operations.runbook.RunbookNameMapping.AFFECTED_POD;

import io.github.kafkak3s.manifests.ManifestModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts a runbook to a specific cluster by substituting the cluster's real names. Runbooks are
 * written for an example cluster without TLS, named {@code kafka} in the namespace {@code kafka},
 * so that their commands can be copied as they are. {@link RunbookNameMapping} has the roles of its
 * pods. Lines that start with {@code # with tls:} are uncommented for TLS clusters and removed
 * otherwise.
 */
public final class RunbookPage {
  private static final Set<String> RUNBOOKS = Set.of(
      "agent",
      "backup",
      "cert-manager",
      "clocks",
      "consumer-groups",
      "damaged-disks",
      "declared-volumes",
      "earlier-builds",
      "empty-a-topic",
      "full-disks",
      "k3s-server-down",
      "kafka-tools",
      "kafka-upgrades",
      "kubernetes-nodes",
      "network-policies",
      "power-cut",
      "protection",
      "rebuild-k3s",
      "replace-a-disk",
      "replace-a-voter",
      "rolling-updates",
      "rotating-the-ca",
      "running",
      "scaling",
      "security",
      "status",
      "stop-or-remove",
      "topics",
      "troubleshooting",
      "upgrading");

  private static final Pattern TLS_ONLY_LINE = Pattern.compile("(?m)^( *)# with tls: (.*\\R)");

  /** The runbooks whose example pods are the pods of one pool, rather than roles in an incident. */
  private static final Set<String> PAGES_BY_ORDINAL =
      Set.of("declared-volumes", "rebuild-k3s", "scaling");

  /** The example names in commands that no manifest determines. */
  private static final Map<String, String> PLACEHOLDERS = Map.of(
      "orders", "<topic>",
      "billing", "<group>",
      "shop", "<user>",
      "backup-storage", "<storage-secret>",
      "pv backups", "pv <volume>",
      "roles/kafka", "roles/<role>");

  private static final Pattern NAME_FOR_PLACEHOLDER =
      Pattern.compile("\\b(?:" + String.join("|", PLACEHOLDERS.keySet()) + ")\\b");

  private static final Pattern ANY_COMMAND = Pattern.compile("```sh\\R[^`]*```|`kubectl [^`]*`");
  private static final Pattern ANY_PLACEHOLDER = Pattern.compile("<[a-z][a-z0-9 -]*>");

  /** Matches a shell block or code span with a command for the example cluster. */
  private static final Pattern EXAMPLE_COMMAND =
      Pattern.compile("```sh\\R[^`]*kubectl -n kafka [^`]*```|`kubectl -n kafka [^`]*`");

  private static final int TOOL_DIRECTORY_LENGTH = "/opt/kafka/bin/".length();

  /** The replacement function for each regular expression, in matching order. */
  private final Map<String, UnaryOperator<String>> replacements = new LinkedHashMap<>();

  private final RunbookNameMapping names;
  private String tool = "";
  private boolean hasOptions;

  private RunbookPage(RunbookNameMapping names) {
    this.names = names;
    replacements.put("/opt/kafka/bin/kafka-[a-z-]+[.]sh", this::recordToolAndMapPath);
    replacements.put("--command-config", this::recordCommandConfigOption);
    replacements.put(
        "(?<=--bootstrap-server )kafka-bootstrap:9092", text -> bootstrapServerArguments());
    replacements.put(
        "kafka-[0-9][.]kafka[.]kafka[.]svc[.]cluster[.]local",
        text -> names.host(text.charAt("kafka-".length()) - '0'));
    replacements.put("data-kafka-[0-9]", text -> names.pvcNames(parseLastDigit(text)));
    replacements.put(
        "(?<=--broker-id |--controller-id |--entity-name |node_id=)[0-9](?!\\w)",
        text -> names.nodeId(parseLastDigit(text)));
    // The init container of a healthy broker has ended, so this pod is the first controller.
    replacements.put("kafka-0(?= -c format)", text -> names.firstController().podName());
    replacements.put("\\bworker-3\\b", text -> names.affectedKubernetesNode().orElse("<node>"));
    replacements.put("(?<![\\w-])node-[0-9]\\b", text -> "<" + text + ">");
    replacements.put("(?<=nodePools:\\n {1,12})kafka(?=:)", text -> names.pool());
    replacements.put("(?<![\\w.-])kafka-[0-9](?!\\w)", text -> names.pod(parseLastDigit(text)));
    replacements.put("(?<![\\w.-])kafka-tls\\b", text -> names.certificateSecretName());
    replacements.put("(?<=deploy/|secrets/)kafka(?![\\w-])", text -> names.directory());
    replacements.put(
        "(?<=statefulset[/ ]|StatefulSet, name: )kafka(?![\\w-])", text -> names.statefulSet());
    replacements.put(
        "(?<=-n |namespace |namespace=|namespace: |namespace `)kafka(?![\\w-])",
        text -> names.namespace());
    replacements.put(
        "(?<=kafka-k3s[.])kafka[.]kafka(?![\\w-])",
        text -> names.namespace() + "." + names.clusterName());
    replacements.put(
        "(?<=cluster=|cluster: |cluster `)kafka(?![\\w-])", text -> names.clusterName());
    replacements.put(
        "(?<![\\w.-])kafka(?=-(?:backup|bootstrap|ca|check|client|exporter|provision|prune|restarter|user|verify)\\b)",
        text -> names.clusterName());
  }

  /** Returns whether the page with the given name is written for the example cluster throughout. */
  public static boolean isRunbook(String name) {
    return RUNBOOKS.contains(name);
  }

  /**
   * Returns a runbook adapted to a cluster. A sentence after the title names the cluster, and a
   * paragraph with the {@code explain} command for this page is removed.
   *
   * @param name the page name, for example {@code replace-a-disk}
   * @param page the page content
   * @param cluster the cluster's manifests, with at least one broker
   * @param affectedPod the affected pod, which replaces {@code kafka-2}
   */
  public static String adaptRunbook(
      String name, String page, ManifestModel cluster, Optional<String> affectedPod) {
    boolean isByOrdinal = PAGES_BY_ORDINAL.contains(name);
    RunbookNameMapping names = new RunbookNameMapping(cluster, affectedPod, isByOrdinal);
    String text =
        TLS_ONLY_LINE.matcher(page).replaceAll(names.toolCommands().isSecured() ? "$1$2" : "");
    List<String> paragraphs = new ArrayList<>(List.of(text.split("\\R{2}", -1)));
    paragraphs.removeIf(paragraph -> paragraph.contains(" kafka-k3s:explain -Dpage=" + name + " ")
        || (names.omitsAgent() && paragraph.startsWith("With the agent, see ")));
    String body = insertPlaceholders(String.join("\n\n", paragraphs));
    String adapted = new RunbookPage(names).replaceExampleNames(body);
    String introduction = introduction(names, !isByOrdinal && body.contains("kafka-2"), adapted);
    return adapted.replaceFirst("\\R{2}", Matcher.quoteReplacement("\n\n" + introduction + "\n\n"));
  }

  private static String insertPlaceholders(String page) {
    return ANY_COMMAND
        .matcher(page)
        .replaceAll(command -> Matcher.quoteReplacement(NAME_FOR_PLACEHOLDER
            .matcher(command.group())
            .replaceAll(name -> PLACEHOLDERS.get(name.group()))));
  }

  private static String introduction(
      RunbookNameMapping names, boolean hasAffectedPod, String adaptedPage) {
    List<String> sentences = new ArrayList<>();
    sentences.add("This is for the cluster `%s` in the namespace `%s`."
        .formatted(names.clusterName(), names.namespace()));
    if (names.hasOneBroker()) {
      sentences.add("It has one broker, whose disk holds the only copy of every record.");
    }
    if (hasAffectedPod && names.knowsAffectedPod()) {
      sentences.add("The affected pod is `%s`.".formatted(names.pod(AFFECTED_POD)));
      names
          .affectedKubernetesNode()
          .ifPresent(node -> sentences.add("`storage.nodes` puts it on `%s`.".formatted(node)));
    } else if (hasAffectedPod) {
      sentences.add("To fill in `<pod>`, pass the name of the affected pod with `-Dpod`.");
    }
    if (ANY_COMMAND
        .matcher(adaptedPage)
        .results()
        .anyMatch(command -> ANY_PLACEHOLDER.matcher(command.group()).find())) {
      sentences.add("Replace the names in angle brackets before you run a command.");
    }
    return String.join(" ", sentences);
  }

  /** Returns whether a page contains {@code kubectl} commands for the example cluster. */
  public static boolean hasCommands(String page) {
    return EXAMPLE_COMMAND.matcher(page).find();
  }

  /**
   * Adapts only the {@code kubectl} commands in a page to a cluster. This method is meant for rule
   * pages, whose examples and explanations are not about the user's cluster.
   */
  public static String adaptCommands(
      String page, ManifestModel cluster, Optional<String> affectedPod) {
    RunbookPage runbook = new RunbookPage(new RunbookNameMapping(cluster, affectedPod, false));
    return EXAMPLE_COMMAND
        .matcher(page)
        .replaceAll(
            command -> Matcher.quoteReplacement(runbook.replaceExampleNames(command.group())));
  }

  private String replaceExampleNames(String text) {
    // Replace in a single pass, because a substituted name may match another pattern.
    List<UnaryOperator<String>> inOrder = List.copyOf(replacements.values());
    return Pattern.compile("(" + String.join(")|(", replacements.keySet()) + ")")
        .matcher(text)
        .replaceAll(found -> {
          int group = 1;
          while (found.group(group) == null) {
            group++;
          }
          return Matcher.quoteReplacement(inOrder.get(group - 1).apply(found.group()));
        });
  }

  private static int parseLastDigit(String text) {
    return text.charAt(text.length() - 1) - '0';
  }

  private String recordToolAndMapPath(String path) {
    tool = path.substring(TOOL_DIRECTORY_LENGTH, path.length() - ".sh".length());
    hasOptions = false;
    return names.toolCommands().image().toolPath(tool);
  }

  private String recordCommandConfigOption(String option) {
    hasOptions = true;
    return option;
  }

  private String bootstrapServerArguments() {
    return hasOptions
        ? names.toolCommands().bootstrapServer()
        : names.toolCommands().connectionArguments(tool);
  }
}
