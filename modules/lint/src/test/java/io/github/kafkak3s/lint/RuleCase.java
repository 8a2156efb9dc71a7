package io.github.kafkak3s.lint;

import io.github.kafkak3s.LineEdits;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A set of manifests with markers for the expected findings.
 *
 * <p>A marker such as {@code # expect: KK3101} or {@code # expect: KK3101 info, KK2102} goes at the
 * end of the offending line. Markers are stripped before parsing, so they also work in block
 * scalars and JSON.
 *
 * <p>{@code intent.properties} holds the lint context, one setting per line:
 * {@code nodes=servers=1,agents=2} or {@code hosts=one server zone=a arch=arm64 cpu=4 memory=8Gi
 * tainted, two}, {@code kubernetes=1.35}, {@code loadBalancer=none}, {@code ours=true}, and
 * guarantees such as {@code guarantee.writes.nodeFailures=1}.
 *
 * @param texts the manifests without markers
 * @param context the lint context
 * @param expected the marked findings, in the format of {@link #formatFinding}
 */
record RuleCase(SortedMap<String, String> texts, LintContext context, SortedSet<String> expected) {
  private static final String CONTEXT_FILE = "intent.properties";

  /** Creates a case from a directory's files, which may include {@code intent.properties}. */
  static RuleCase read(SortedMap<String, String> files) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>(files);
    SortedSet<String> expected = new TreeSet<>();
    String said = texts.containsKey(CONTEXT_FILE)
        ? stripContextMarkers(texts.remove(CONTEXT_FILE), expected)
        : "";
    return of(texts, parseContext(said, LintContext.NONE), expected);
  }

  /** Creates a case by extracting the markers from the given files. */
  static RuleCase of(SortedMap<String, String> texts, LintContext intent) {
    return of(texts, intent, new TreeSet<>());
  }

  private static RuleCase of(
      SortedMap<String, String> texts, LintContext intent, SortedSet<String> expected) {
    SortedMap<String, String> bare = new TreeMap<>();
    texts.forEach((file, text) -> bare.put(file, stripMarkers(file, text, expected)));
    return new RuleCase(bare, intent, expected);
  }

  /** Parses a lint context. Settings that the text omits are taken from the given context. */
  static LintContext parseContext(String text, LintContext defaults) throws IOException {
    if (text.isEmpty()) {
      return defaults;
    }
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    Optional<String> nodes = Optional.ofNullable(properties.getProperty("nodes"));
    Optional<String> hosts = Optional.ofNullable(properties.getProperty("hosts"));
    return new LintContext(
        nodes
            .map(each -> LintContext.parseNodes(each).orElseThrow())
            .or(() -> hosts.map(RuleCase::parseHosts))
            .or(defaults::nodes),
        Optional.ofNullable(properties.getProperty("kubernetes")).or(defaults::kubernetesVersion),
        Optional.ofNullable(properties.getProperty("loadBalancer")).or(defaults::loadBalancer),
        defaults.release(),
        defaults.declaredSecrets(),
        defaults.isGenerated() || Boolean.parseBoolean(properties.getProperty("ours")),
        parseGuarantees(text),
        Optional.empty());
  }

  /**
   * Strips the markers from {@code intent.properties} text and adds them to the expected findings.
   */
  static String stripContextMarkers(String text, SortedSet<String> expected) {
    return stripMarkers(CONTEXT_FILE, text, expected);
  }

  /**
   * Parses a host list such as {@code one server zone=a arch=arm64 cpu=4 memory=8Gi tainted, two}.
   */
  static List<KubernetesNode> parseHosts(String text) {
    return Stream.of(text.split(",")).map(RuleCase::parseHost).toList();
  }

  private static KubernetesNode parseHost(String text) {
    List<String> words = List.of(text.strip().split(" "));
    return new KubernetesNode(
        words.get(0),
        words.contains("server"),
        findTokenValue(words, "zone"),
        findTokenValue(words, "arch"),
        findTokenValue(words, "cpu").map(Quantity::of),
        findTokenValue(words, "memory").map(Quantity::of),
        findTokenValue(words, "disk").map(Quantity::of),
        !words.contains("tainted"));
  }

  private static Optional<String> findTokenValue(List<String> tokens, String name) {
    return tokens.stream()
        .filter(word -> word.startsWith(name + "="))
        .map(word -> word.substring(name.length() + 1))
        .findFirst();
  }

  private static List<AvailabilityGuarantee> parseGuarantees(String text) {
    List<AvailabilityGuarantee> guarantees = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String[] words = lines.get(i).split("[.=]");
      if (words[0].equals("guarantee")) {
        guarantees.add(new AvailabilityGuarantee(
            AvailabilityGuarantee.Capability.valueOf(words[1].toUpperCase(Locale.ROOT)),
            words[2].equals("nodeFailures")
                ? AvailabilityGuarantee.FailureDomain.NODE
                : AvailabilityGuarantee.FailureDomain.ZONE,
            Integer.parseInt(words[3]),
            new SourceLocation(CONTEXT_FILE, i + 1, 1, "/" + words[1] + "/" + words[2])));
      }
    }
    return guarantees;
  }

  private static String stripMarkers(String file, String text, SortedSet<String> expected) {
    if (!text.contains(LineEdits.EXPECTATION_MARKER)) {
      return text;
    }
    StringBuilder bare = new StringBuilder();
    int number = 1;
    for (String line : text.split("(?<=\n)")) {
      int at = line.indexOf(LineEdits.EXPECTATION_MARKER);
      if (at >= 0) {
        for (String mark :
            line.substring(at + LineEdits.EXPECTATION_MARKER.length()).split(",")) {
          expected.add(appendDefaultSeverity(file + ":" + number + " " + mark.strip()));
        }
        line = LineEdits.withoutExpectation(line) + "\n";
      }
      bare.append(line);
      number++;
    }
    return bare.toString();
  }

  private static String appendDefaultSeverity(String marker) {
    String[] words = marker.split(" ");
    if (words.length > 2) {
      return marker;
    }
    Severity severity = RuleTable.rule(words[1]).severity();
    return marker + " " + severity.label();
  }

  /** Runs all rules on the case and returns their findings. */
  List<Finding> findings() {
    return Bundles.runRules(RegisteredRule.all(), Bundles.parse(texts, context)).stream()
        .map(ObjectFinding::finding)
        .toList();
  }

  /**
   * Formats a finding as {@code file:line rule severity}, for comparison with the expected
   * findings.
   */
  static String formatFinding(Finding finding) {
    return "%s:%s %s %s"
        .formatted(
            finding.location().file(),
            finding.location().line(),
            finding.rule().id(),
            finding.severity().label());
  }
}
