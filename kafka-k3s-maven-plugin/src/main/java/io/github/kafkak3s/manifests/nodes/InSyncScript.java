package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The readiness probe script that waits until a broker's replicas are in sync. Bundles generated
 * with defaults version 5 use it. The script needs {@code POD_NAME} and a POSIX shell with
 * {@code sed}, {@code grep}, {@code tr} and {@code tail}, which both supported images provide.
 *
 * @param config the directory that contains {@code <pod>.properties}
 * @param scratch a writable directory
 * @param process a file such as {@code /proc/1/stat}, whose 22nd field changes on every restart
 * @param topics the {@code kafka-topics} command line, including connection arguments
 */
public record InSyncScript(String config, String scratch, String process, String topics) {
  /** The script's ConfigMap key and file name. */
  public static final String KEY = "in-sync.sh";

  private static final String TEMPLATE = Resources.readText(InSyncScript.class, KEY);

  /**
   * Matches the script with any parameter values, as long as each value is a single word or a
   * simple command line.
   */
  private static final Pattern SCRIPT_PATTERN =
      Pattern.compile(Arrays.stream(TEMPLATE.split("@[a-z]+@", -1))
          .map(Pattern::quote)
          .collect(Collectors.joining("[\\w ./=-]*")));

  /** Returns the script with the parameters filled in. */
  public String text() {
    return TEMPLATE
        .replace("@config@", config)
        .replace("@tmp@", scratch)
        .replace("@process@", process)
        .replace("@topics@", topics);
  }

  /** Returns whether a text is this script, with any parameter values. */
  static boolean matches(String text) {
    return SCRIPT_PATTERN.matcher(text).matches();
  }
}
