package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.kafkak3s.faults.history.Event.Evicted;
import io.github.kafkak3s.faults.history.HistoryFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Adds evictions to a history. It reads the kubelets' logs, so it needs no API server. */
final class EvictionWatcher {
  private static final Pattern EVICTION = Pattern.compile(
      "Eviction manager: pod (?:is evicted successfully|failed to evict)\".* pod=\"([^\"]+)");

  private final Lab lab;
  private final HistoryFile history;
  private final Map<Integer, Long> positions = new HashMap<>();

  EvictionWatcher(Lab lab, HistoryFile history) {
    this.lab = lab;
    this.history = history;
    Lab.ALL_NODES.forEach(
        node -> positions.put(node, lab.kubeletLogOf(node).toFile().length()));
  }

  void poll() {
    for (int node : Lab.ALL_NODES) {
      EVICTION
          .matcher(readNewLines(node))
          .results()
          .forEach(
              pod -> history.append(new Evicted(System.currentTimeMillis(), node, pod.group(1))));
    }
  }

  private String readNewLines(int node) {
    try (InputStream log = Files.newInputStream(lab.kubeletLogOf(node))) {
      log.skipNBytes(positions.get(node));
      String text = new String(log.readAllBytes(), ISO_8859_1);
      int length = text.lastIndexOf('\n') + 1;
      positions.merge(node, (long) length, Long::sum);
      return text.substring(0, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
