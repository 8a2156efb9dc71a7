package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records which releases define each property, and which properties exist only in clients. It is
 * loaded only when a property name is not found in the current release.
 */
final class OptionHistory {
  private final Map<String, String> releases = new HashMap<>();
  private final Map<String, String> clients = new HashMap<>();

  OptionHistory() {
    for (String line : Resources.readLines(OptionHistory.class, "options.tsv")) {
      String key = line.charAt(0) + OptionRowParser.parseName(line);
      releases.merge(
          key, OptionRowParser.parseReleaseRanges(line), (one, other) -> one + "," + other);
    }
    for (String line : Resources.readLines(OptionHistory.class, "client-options.tsv")) {
      int tab = line.indexOf('\t');
      clients.put(line.substring(0, tab), line.substring(tab + 1));
    }
  }

  /**
   * Returns the client types that define a property, such as {@code producer} or
   * {@code admin,consumer}.
   */
  Optional<String> clientTypesDefining(String name) {
    return Optional.ofNullable(clients.get(name));
  }

  /** Returns the releases that define a property, oldest first. */
  List<KafkaRelease> releasesDefining(OptionScope kind, String name) {
    String ranges = releases.get(OptionRowParser.kindLetter(kind) + name);
    return ranges == null
        ? List.of()
        : KafkaReleases.all().stream()
            .filter(release -> OptionRowParser.rangesInclude(ranges, release.version()))
            .toList();
  }
}
