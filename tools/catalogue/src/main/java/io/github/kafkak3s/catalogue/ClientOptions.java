package io.github.kafkak3s.catalogue;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds the table of client-only config properties, with lines like {@code acks<TAB>producer}.
 * Properties from older releases are kept.
 */
final class ClientOptions {
  private ClientOptions() {}

  /**
   * Merges the client properties of the release on the class path into the existing table lines.
   */
  static String mergeIntoTable(List<String> before, Set<String> serverNames) {
    SortedMap<String, Set<String>> clients = new TreeMap<>();
    for (String line : before) {
      String[] fields = line.split("\t");
      clients.put(fields[0], new TreeSet<>(List.of(fields[1].split(","))));
    }
    KafkaDefinitions.clientConfigDefs()
        .forEach((client, definition) -> definition
            .names()
            .forEach(
                name -> clients.computeIfAbsent(name, key -> new TreeSet<>()).add(client)));
    clients.keySet().removeAll(serverNames);
    return clients.entrySet().stream()
        .map(entry -> entry.getKey() + "\t" + String.join(",", entry.getValue()) + "\n")
        .collect(Collectors.joining());
  }
}
