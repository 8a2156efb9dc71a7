package io.github.kafkak3s.operations.runbook;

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
 * so that their commands can be copied as they are. Lines that start with {@code # with tls:} are
 * uncommented for TLS clusters and removed otherwise.
 */
public final class RunbookPage {
  private static final Set<String> RUNBOOKS = Set.of(
      "agent",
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
  private static final String EXAMPLE_CLUSTER_SENTENCE =
      "This is for the cluster `kafka` in the namespace `kafka`.";
  private static final String SINGLE_BROKER_WARNING =
      " It has one broker, whose disk holds the only copy of every record.";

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
        "(?<=--broker-id |--controller-id |--entity-name |Isr: )[0-9](?!\\w)",
        text -> names.nodeId(parseLastDigit(text)));
    replacements.put("(?<![\\w.-])kafka-[0-9](?!\\w)", text -> names.pod(parseLastDigit(text)));
    replacements.put("(?<![\\w.-])kafka-tls\\b", text -> names.certificateSecretName());
    replacements.put("(?<=deploy/|secrets/)kafka(?![\\w-])", text -> names.directory());
    replacements.put("(?<=statefulset[/ ])kafka(?![\\w-])", text -> names.statefulSet());
    replacements.put(
        "(?<=-n |namespace |namespace=|namespace: |namespace `)kafka(?![\\w-])",
        text -> names.namespace());
    replacements.put(
        "(?<=kafka-k3s[.])kafka[.]kafka(?![\\w-])",
        text -> names.namespace() + "." + names.clusterName());
    replacements.put(
        "(?<=cluster=|cluster: |cluster `)kafka(?![\\w-])", text -> names.clusterName());
    replacements.put(
        "(?<![\\w.-])kafka(?=-(?:bootstrap|ca|client|exporter|provision|restarter|user)\\b)",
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
    RunbookNameMapping names = new RunbookNameMapping(cluster, affectedPod);
    String introduction = names.hasOneBroker()
        ? EXAMPLE_CLUSTER_SENTENCE + SINGLE_BROKER_WARNING
        : EXAMPLE_CLUSTER_SENTENCE;
    String text =
        TLS_ONLY_LINE.matcher(page).replaceAll(names.toolCommands().isSecured() ? "$1$2" : "");
    List<String> paragraphs = new ArrayList<>(List.of(text.split("\\R{2}", -1)));
    paragraphs.removeIf(
        paragraph -> paragraph.contains("`mvn kafka-k3s:explain -Dpage=" + name + " "));
    paragraphs.add(1, introduction);
    return new RunbookPage(names).replaceExampleNames(String.join("\n\n", paragraphs));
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
    RunbookPage runbook = new RunbookPage(new RunbookNameMapping(cluster, affectedPod));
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
