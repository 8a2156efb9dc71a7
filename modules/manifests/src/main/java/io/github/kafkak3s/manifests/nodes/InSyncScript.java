package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Resources;

/**
 * The readiness probe script that waits until a broker's replicas are in sync. Bundles generated
 * with defaults version 5, or with 15 and without the agent, use it. The script needs
 * {@code POD_NAME} and a POSIX shell with {@code sed}, {@code grep}, {@code tr} and {@code tail},
 * which both supported images provide.
 *
 * @param configDirectory the directory that contains {@code <pod>.properties}
 * @param scratchDirectory a writable directory
 * @param processStatFile a file such as {@code /proc/1/stat}, whose 22nd field changes on every
 *     restart
 * @param topicsCommand the {@code kafka-topics} command line, including connection arguments
 */
public record InSyncScript(
    String configDirectory, String scratchDirectory, String processStatFile, String topicsCommand) {
  /** The script's ConfigMap key and file name. */
  public static final String FILE_NAME = "in-sync.sh";

  /**
   * The non-heap memory that a pod needs in order to run the script, in MiB. The broker was
   * measured at 150 MiB and the tool at 90 MiB. With less memory, the container may be OOMKilled.
   */
  public static final int MIN_NON_HEAP_MEBIBYTES = 256;

  private static final String TEMPLATE = Resources.readText(InSyncScript.class, FILE_NAME);

  /** Returns the script with the parameters filled in. */
  public String text() {
    return TEMPLATE
        .replace("@config@", configDirectory)
        .replace("@tmp@", scratchDirectory)
        .replace("@process@", processStatFile)
        .replace("@topics@", topicsCommand);
  }
}
