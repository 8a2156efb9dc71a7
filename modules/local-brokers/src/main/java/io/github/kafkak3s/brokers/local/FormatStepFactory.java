package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.DynamicQuorum;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the format step for each pod. Scripts from the bundle are never executed. Instead, they
 * are analyzed, and their behaviour is reproduced with Kafka's storage tool and the plugin's
 * empty-disk check, which queries the other controllers.
 */
record FormatStepFactory(
    JavaCommand java, Path hosts, TestCredentials credentials, LocalSettings settings) {
  private static final String STORAGE_TOOL_CLASS = "kafka.tools.StorageTool";
  private static final String EMPTY_DISK_CHECK_CLASS = "io.github.kafkak3s.node.EmptyDisk";
  private static final List<String> HEAP = List.of("-Xmx96m");

  /**
   * Creates the format step for a pod.
   *
   * @param file the properties file that Kafka reads
   * @param environment the environment variables that the file references
   */
  FormatStep create(KafkaNode node, Path file, Map<String, String> environment)
      throws LocalException {
    FormatCommand format = node.formatCommand();
    List<String> arguments = storageToolArguments(node, file);
    if (arguments.isEmpty()) {
      return FormatStep.NONE;
    }
    return new FormatStep(
        java.buildCommandLine(HEAP, hosts, STORAGE_TOOL_CLASS, arguments),
        environment,
        !ignoresFormattedDisks(arguments),
        format.formatter() == FormatCommand.Formatter.IMAGE
            ? Optional.empty()
            : formatRefusalMessage(node),
        emptyDiskCheckCommand(node, file),
        List.of(file));
  }

  /** Returns arguments with which the storage tool can run at every start of a pod. */
  List<String> repeatableArguments(KafkaNode node, Path file) throws LocalException {
    List<String> arguments = new ArrayList<>(storageToolArguments(node, file));
    if (!arguments.isEmpty() && !ignoresFormattedDisks(arguments)) {
      arguments.add("--ignore-formatted");
    }
    return arguments;
  }

  private static boolean ignoresFormattedDisks(List<String> arguments) {
    return arguments.contains("--ignore-formatted") || arguments.contains("-g");
  }

  /** Returns the storage tool's arguments, or an empty list if the pod never formats its disks. */
  private List<String> storageToolArguments(KafkaNode node, Path file) throws LocalException {
    FormatCommand format = node.formatCommand();
    if (format.formatter() == FormatCommand.Formatter.NOTHING) {
      return List.of();
    }
    if (format.formatter() == FormatCommand.Formatter.UNKNOWN) {
      throw new LocalException(
          format.location() + ": this plugin cannot tell how the disk of pod " + node.podName()
              + " is formatted, so it cannot format a local disk. Call kafka-storage format directly in a command or script in the manifests.");
    }
    boolean isByImage = format.formatter() == FormatCommand.Formatter.IMAGE;
    List<String> words = isByImage
        ? credentials.withTestScramUsers(
            node, List.of("--cluster-id=" + clusterId(node), "--config", file.toString()))
        : localFormatArguments(node, file);
    List<String> arguments = new ArrayList<>(List.of("format"));
    arguments.addAll(words);
    return arguments;
  }

  /**
   * Returns the command line of the empty-disk check that generated bundles run before formatting.
   * Returns an empty list if the pod does not use the check or it cannot run locally.
   */
  private List<String> emptyDiskCheckCommand(KafkaNode node, Path file) {
    // Run the check only if each controller has its own address, because the check identifies the
    // controllers by address.
    boolean canAsk = settings.usesPerPodAddresses() && !settings.singleNode();
    String policy = file.resolveSibling("format.policy").toString();
    return canAsk && node.agent().runs(AgentPart.FORMAT_GUARD)
        ? java.buildCommandLine(
            HEAP, hosts, EMPTY_DISK_CHECK_CLASS, List.of(file.toString(), policy))
        : List.of();
  }

  private static String clusterId(KafkaNode node) throws LocalException {
    if (node.formatCommand().hasRandomClusterId()) {
      return ClusterIds.random(new SecureRandom());
    }
    return node.formatCommand()
        .clusterId()
        .orElseThrow(() -> new LocalException(node.formatCommand().clusterIdLocation()
            + ": the manifests do not contain the cluster id that pod " + node.podName()
            + " formats its disk with. Write the id into the manifests."));
  }

  /**
   * Returns the arguments of {@code kafka-storage format}, rewritten to use the local config file
   * and without options that do not apply locally.
   */
  private List<String> localFormatArguments(KafkaNode node, Path file) throws LocalException {
    List<String> seen =
        credentials.withTestScramUsers(node, node.formatCommand().rawArguments());
    List<String> words = new ArrayList<>();
    for (int i = 0; i < seen.size(); i++) {
      String word = seen.get(i);
      boolean isWhole = word.contains("=");
      switch (isWhole ? word.substring(0, word.indexOf('=')) : word) {
        case "--cluster-id", "-t" -> {
          words.add("--cluster-id=" + clusterId(node));
          i += isWhole ? 0 : 1;
        }
        case "--config", "-c" -> {
          words.add("--config");
          words.add(file.toString());
          i += isWhole ? 0 : 1;
        }
        case "--initial-controllers", "-I" -> {
          rejectInitialControllersOnSharedAddress(node);
          int end = isWhole ? i + 1 : Math.min(i + 2, seen.size());
          if (!settings.singleNode()) {
            words.addAll(seen.subList(i, end));
          }
          i = end - 1;
        }
        case "--standalone", "-s", "--no-initial-controllers", "-N" -> {
          // Drop these dynamic quorum flags if the local cluster uses a static quorum, because they
          // are not valid with it.
          if (!settings.singleNode() && !DynamicQuorum.isUsedBy(node)) {
            words.add(word);
          }
        }
        default -> words.add(word);
      }
    }
    for (String word : words) {
      if (!ShellText.isKnown(word)) {
        throw new LocalException(node.formatCommand().location()
            + ": an argument of kafka-storage format of pod " + node.podName()
            + " is not in the manifests: " + ShellText.ofRaw(word)
            + ". Write its value into the manifests.");
      }
    }
    return words;
  }

  private void rejectInitialControllersOnSharedAddress(KafkaNode node) throws LocalException {
    if (!settings.singleNode() && !settings.usesPerPodAddresses()) {
      throw new LocalException(node.formatCommand().location() + ": pod " + node.podName()
          + " writes the addresses of the controllers to its disk (--initial-controllers), so they"
          + " cannot be replaced by ports of this machine. Start a single node"
          + " (kafka-k3s.local.nodes=1).");
    }
  }

  /** Returns the message to log if the pod's script forbids formatting an empty controller disk. */
  private static Optional<String> formatRefusalMessage(KafkaNode node) {
    FormatCommand format = node.formatCommand();
    boolean isShut = format.guard() == FormatCommand.EmptyDiskGuard.POLICY;
    boolean isAllowed = node.files().stream()
        .flatMap(file -> file.text().text().valueIfKnown().stream())
        .flatMap(String::lines)
        .anyMatch(("reformat=" + node.podName())::equals);
    return isShut && !isAllowed && node.isController()
        ? Optional.of(node.podName()
            + " is a controller with an empty disk. The cluster has already formed, so the script at "
            + format.location() + " refuses to format that disk.")
        : Optional.empty();
  }
}
