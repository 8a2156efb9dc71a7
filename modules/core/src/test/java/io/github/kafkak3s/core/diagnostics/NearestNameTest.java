package io.github.kafkak3s.core.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestNameTest {
  private static final List<String> FIELDS = List.of(
      "apiVersion",
      "kind",
      "metadata",
      "replicas",
      "nodePools",
      "listeners",
      "logging",
      "zone",
      "a");

  @ParameterizedTest
  @CsvSource({
    "replica, replicas",
    "repilcas, replicas",
    "REPLICAS, replicas",
    "nodepool, nodePools",
    "apiversion, apiVersion",
    "knid, kind",
    "zonne, zone",
    "loging, logging",
    "lisetners, listeners",
    "b, a",
    "ab, a"
  })
  void suggestsNameForTypo(String input, String expected) {
    assertEquals(Optional.of(expected), NearestName.findAmong(input, FIELDS));
    assertEquals("did you mean \"" + expected + "\"?", NearestName.didYouMeanHint(input, FIELDS));
  }

  @ParameterizedTest
  @CsvSource({"storage", "xyz", "knxx", "configuration", "''"})
  void suggestsNothingForDistantName(String input) {
    assertEquals(
        Optional.empty(), NearestName.findAmong(input, List.of("metadata", "kind", "nodePools")));
    assertEquals("", NearestName.didYouMeanHint(input, List.of("metadata", "kind", "nodePools")));
  }

  @ParameterizedTest
  @CsvSource({
    "kakfa, kafka, true",
    "kafkas, kafka, true",
    "Kafka, kafka, true",
    "orders-kafak, orders-kafka, true",
    "orders_kafka, orders-kafka, true",
    "orderskafka, orders-kafka, true",
    "orders-api, orders-kafka, false",
    "kafka-ui, kafka-ci, false",
    "kafka-1, kafka-2, false",
    "kafka1, kafka2, false",
    "zone-a, zone-b, false",
    "broker, blocker, false",
    "krafka-brokre, kafka-broker, false"
  })
  void distinguishesTyposFromSimilarNames(String name, String other, boolean isTypo) {
    assertEquals(isTypo, NearestName.isTypo(name, other));
    assertEquals(isTypo, NearestName.isTypo(other, name));
  }

  @Test
  void prefersNearestThenFirstCandidate() {
    assertEquals(
        Optional.of("topic-a"), NearestName.findAmong("topic-x", List.of("topic-a", "topic-b")));
    assertEquals(
        Optional.of("topic-b"), NearestName.findAmong("topic-bb", List.of("topic-a", "topic-b")));
    assertEquals(Optional.empty(), NearestName.findAmong("anything", List.of()));
  }

  @Test
  void handlesTurkishLocaleAndHugeInput() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("tr-TR"));
      assertEquals(Optional.of("kind"), NearestName.findAmong("KIND", FIELDS));
    } finally {
      Locale.setDefault(before);
    }
    assertEquals(Optional.empty(), NearestName.findAmong("x".repeat(1_000_000), FIELDS));
  }

  /** Compares with a recursive reference implementation of optimal string alignment distance. */
  @Property(tries = 500)
  void matchesReferenceImplementation(
      @ForAll @CharRange(from = 'a', to = 'c') @StringLength(min = 1, max = 6) String written,
      @ForAll List<@CharRange(from = 'a', to = 'c') @StringLength(min = 1, max = 6) String> names) {
    int best = Integer.MAX_VALUE;
    Optional<String> expected = Optional.empty();
    for (String name : names) {
      int distance = distance(written, name);
      if (distance < best
          && distance <= Math.max(1, Math.max(written.length(), name.length()) / 3)) {
        best = distance;
        expected = Optional.of(name);
      }
    }
    assertEquals(expected, NearestName.findAmong(written, names));
  }

  private static int distance(String a, String b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.length() + b.length();
    }
    String shortA = a.substring(1);
    String shortB = b.substring(1);
    int best = distance(shortA, shortB) + (a.charAt(0) == b.charAt(0) ? 0 : 1);
    best = Math.min(best, Math.min(distance(shortA, b), distance(a, shortB)) + 1);
    if (a.length() > 1
        && b.length() > 1
        && a.charAt(0) == b.charAt(1)
        && a.charAt(1) == b.charAt(0)) {
      best = Math.min(best, distance(a.substring(2), b.substring(2)) + 1);
    }
    return best;
  }
}
