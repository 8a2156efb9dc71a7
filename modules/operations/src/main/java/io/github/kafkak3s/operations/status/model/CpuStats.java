package io.github.kafkak3s.operations.status.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * CPU load and throttling statistics, read from Linux inside a pod.
 *
 * @param processors the number of CPUs on the Kubernetes node
 * @param load the node's one-minute load average
 * @param waitPercent the percentage of the last minute that the pod spent waiting for a CPU; 0 if
 *     the kernel does not report it
 * @param throttledPercent the percentage of scheduling periods in which the CPU limit throttled the
 *     pod
 */
public record CpuStats(int processors, double load, double waitPercent, double throttledPercent) {
  private static final Pattern STATS_OUTPUT = Pattern.compile(
      "(?s)^\\s*(\\d{1,4})\\s+(\\d{1,6}\\.\\d+) .*?(?:some avg10=\\S+ avg60=(\\d{1,3}\\.\\d+).*?)?"
          + "(?:nr_periods (\\d{1,15})\\s+nr_throttled (\\d{1,15}).*)?");

  /** The load per CPU above which Kafka misses its timeouts. */
  private static final int MAX_LOAD_PER_CPU = 4;

  private static final int STARVATION_THRESHOLD_PERCENT = 50;

  /** Parses the output of {@code ClusterQueries.cpuStats}. */
  public static Optional<CpuStats> of(String text) {
    Matcher numbers = STATS_OUTPUT.matcher(text);
    if (!numbers.matches()) {
      return Optional.empty();
    }
    double periods = parseDoubleOrZero(numbers.group(4));
    return Optional.of(new CpuStats(
        Integer.parseInt(numbers.group(1)),
        parseDoubleOrZero(numbers.group(2)),
        parseDoubleOrZero(numbers.group(3)),
        periods == 0 ? 0 : 100 * parseDoubleOrZero(numbers.group(5)) / periods));
  }

  private static double parseDoubleOrZero(String text) {
    return text == null ? 0 : Double.parseDouble(text);
  }

  public boolean isThrottled() {
    return throttledPercent > STARVATION_THRESHOLD_PERCENT;
  }

  public boolean isStarved() {
    return isThrottled()
        || waitPercent > STARVATION_THRESHOLD_PERCENT
        || load > MAX_LOAD_PER_CPU * processors;
  }

  @Override
  public String toString() {
    return "load average " + Math.round(load) + " on " + processors
        + (processors == 1 ? " CPU" : " CPUs")
        + (waitPercent == 0
            ? ""
            : ", waited for a CPU during " + Math.round(waitPercent) + " % of the last minute")
        + (throttledPercent == 0
            ? ""
            : ", throttled in " + Math.round(throttledPercent)
                + " % of the CPU scheduling periods");
  }
}
