package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.List;
import java.util.Optional;

/**
 * The startup probe that waits for as long as Kafka makes progress. It succeeds when the port is
 * open. A probe cannot end its own wait by failing, so it also succeeds when the start has stalled.
 * The liveness probe then restarts the container.
 *
 * @param port the listener port that ends the wait
 * @param stallSeconds the time without progress after which the probe gives up
 */
public record ProgressProbe(int port, int stallSeconds) {

  /**
   * The script, whose arguments are the port and the stall time.
   *
   * <p>Its state file has the last progress and its time. The time is the machine's uptime, because
   * the wall clock can step after a boot. The file survives restarts and reboots, so the progress
   * includes the start time of process 1. If the file cannot be written, the wait counts from that
   * start time. The script has no {@code $(} or <code>${</code> before a name, because the kubelet
   * and Flux substitute these forms.
   */
  private static final String SCRIPT = """
      exec 2>/dev/null
      state=/tmp/start-probe
      if : </dev/tcp/127.0.0.1/$1; then : >$state; exit 0; fi
      IFS=. read -r now _ </proc/uptime
      read -ra stat </proc/1/stat
      read -r progress </tmp/start-progress
      read -r since seen <$state
      progress=$((stat[21]))/$progress
      if [ "$seen" != "$progress" ] || ! [ "$since" -le $now ]; then
        since=$now
        echo "$since $progress" >$state || since=$((stat[21] / 100))
      fi
      if [ $((now - since)) -lt $2 ]; then echo "Kafka is still starting"; exit 1; fi
      # No progress. Succeed, so that the liveness probe restarts the container.
      : >$state
      exit 0
      """;

  private static final int WORDS = 6;

  /** Returns the probe that has the given exec command, or empty for any other command. */
  static Optional<ProgressProbe> parse(List<String> command) {
    if (command.size() != WORDS || !command.get(2).equals(SCRIPT)) {
      return Optional.empty();
    }
    int port = Digits.parseOrMinusOne(command.get(4), 5);
    int seconds = Digits.parseOrMinusOne(command.get(5), 9);
    return port < 0 || seconds < 0
        ? Optional.empty()
        : Optional.of(new ProgressProbe(port, seconds));
  }

  public List<String> command() {
    return List.of(
        "/bin/bash",
        "-c",
        SCRIPT,
        "startup-probe",
        Integer.toString(port),
        Integer.toString(stallSeconds));
  }
}
