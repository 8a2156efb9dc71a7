package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.changes.AppliedChange;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Unapplied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a running provisioner: {@code report.json} for the status goal, and {@code ready}
 * and {@code access-enforced} for the probes, which also check the age of the files.
 */
final class ReportDirectory {
  private static final String READY = "ready";
  private static final String ACCESS_ENFORCED = "access-enforced";

  private final Path directory;

  private Map<String, Instant> firstSeen = Map.of();
  private long passes;

  ReportDirectory(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    signal(READY, false);
    signal(ACCESS_ENFORCED, false);
  }

  /** Returns whether the last report lacks the item. */
  boolean isNew(Unapplied item) {
    return !firstSeen.containsKey(item.key());
  }

  void publish(PassResult result) throws IOException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Map<String, Instant> seen = new HashMap<>();
    result
        .unapplied()
        .forEach(item -> seen.put(item.key(), firstSeen.getOrDefault(item.key(), now)));
    firstSeen = seen;
    passes++;

    signal(ACCESS_ENFORCED, result.isAccessEnforced());
    signal(READY, result.problems().isEmpty());
    replace("report.json", toJson(result, now));
  }

  private void signal(String name, boolean isTrue) throws IOException {
    if (isTrue) {
      replace(name, "");
    } else {
      Files.deleteIfExists(directory.resolve(name));
    }
  }

  private void replace(String name, String text) throws IOException {
    Path temporary = Files.writeString(directory.resolve(name + ".tmp"), text);
    Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The JSON is written without Jackson, whose classes would add to the pod's memory. */
  private String toJson(PassResult result, Instant now) {
    return "{\"version\":1,\"time\":" + quote(now.toString())
        + ",\"pass\":" + passes
        + ",\"paused\":" + result.isPaused()
        + ",\n \"items\":" + array(result.unapplied().stream().map(this::toJson))
        + ",\n \"corrections\":"
        + array(result.corrections().stream().map(ReportDirectory::correctionToJson))
        + ",\n \"undeclaredTopics\":"
        + array(result.undeclaredTopics().stream().map(ReportDirectory::quote))
        + ",\n \"undeclaredUsers\":"
        + array(result.undeclaredUsers().stream().map(ReportDirectory::quote))
        + "}\n";
  }

  private String toJson(Unapplied item) {
    return "{\"kind\":" + quote(item.subject().kind())
        + ",\"name\":" + quote(item.subject().name())
        + ",\"state\":" + token(item.state())
        + ",\"code\":" + token(item.code())
        + ",\"revocation\":" + item.isRevocation()
        + ",\"since\":" + quote(firstSeen.get(item.key()).toString())
        + ",\"commands\":" + array(item.commands().stream().map(ReportDirectory::quote))
        + ",\"message\":" + quote(item.message()) + "}";
  }

  private static String correctionToJson(AppliedChange change) {
    return "{\"time\":" + quote(change.time().truncatedTo(ChronoUnit.SECONDS).toString())
        + ",\"kind\":" + quote(change.subject().kind())
        + ",\"name\":" + quote(change.subject().name())
        + ",\"message\":" + quote(change.description()) + "}";
  }

  private static String array(Stream<String> values) {
    return values.collect(Collectors.joining(",\n  ", "[", "]"));
  }

  private static String token(Enum<?> value) {
    return quote(value.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character < ' ' || character > '~' || character == '"' || character == '\\') {
        json.append(String.format(Locale.ROOT, "\\u%04x", (int) character));
      } else {
        json.append(character);
      }
    }
    return json.append('"').toString();
  }
}
