package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.List;
import java.util.Optional;

/**
 * Describes how a Kafka node's empty disk is formatted ({@code kafka-storage format}).
 *
 * @param clusterId the cluster ID, if known
 * @param clusterIdLocation the location where the ID is set, or where it should be set
 * @param hasRandomClusterId whether a new cluster ID is generated on each start or in each pod
 * @param guard the safeguard that stops a controller from formatting an empty disk
 * @param location the location of the format step
 * @param argumentTexts the arguments after {@code format}, if known
 * @param filesWrittenLater the files that are passed as arguments but do not exist yet, because the
 *     script writes them only later
 * @param missingConfigFile the path of the properties file passed to the command, if that file
 *     definitely does not exist
 * @param options the configuration that the command reads, if it differs from the file that Kafka
 *     reads
 * @param container the container that runs the command, if any
 * @param target the node ID and directories that a script formats, if known
 */
public record FormatCommand(
    Formatter formatter,
    Optional<String> clusterId,
    SourceLocation clusterIdLocation,
    boolean hasRandomClusterId,
    EmptyDiskGuard guard,
    SourceLocation location,
    List<ShellText> argumentTexts,
    List<String> filesWrittenLater,
    Optional<String> missingConfigFile,
    Optional<KafkaNodeConfig> options,
    Optional<Container> container,
    Optional<FormatTarget> target) {

  /**
   * Returns the arguments after {@code format} for use in messages, with placeholders for unknown
   * parts.
   */
  public List<String> displayArguments() {
    return argumentTexts.stream().map(ShellText::toString).toList();
  }

  /** Returns the arguments after {@code format} in the form of {@link ShellText#raw}. */
  public List<String> rawArguments() {
    return argumentTexts.stream().map(ShellText::raw).toList();
  }

  /** Returns whether the arguments may disable Eligible Leader Replicas in a new cluster. */
  public boolean mayDisableEligibleLeaders() {
    return displayArguments().stream()
        .anyMatch(word -> word.contains("eligible.leader.replicas.version=0")
            || word.startsWith("--release-version")
            || word.equals("-r"));
  }

  /** The component that formats the disk. */
  public enum Formatter {
    /** Nothing formats the disk, so the node cannot start with an empty volume. */
    NOTHING,
    /** The image's own entrypoint. */
    IMAGE,
    /** A script or command of the bundle, in an init container or before Kafka starts. */
    SCRIPT,
    /** The startup could not be analyzed. */
    UNKNOWN
  }

  /**
   * The safeguard that stops a controller from formatting an empty disk. Without a safeguard, a
   * majority of empty voters could elect a leader and erase the cluster's metadata.
   */
  public enum EmptyDiskGuard {
    /** No safeguard: the format command runs on every start. */
    NONE,
    /**
     * A format policy that allows empty disks to be formatted, because the cluster may still be
     * bootstrapping.
     */
    OPEN_POLICY,
    /** A format policy that allows formatting only for specific pods. */
    POLICY,
    /** The node queries the other controllers before formatting. */
    CONTROLLERS
  }
}
