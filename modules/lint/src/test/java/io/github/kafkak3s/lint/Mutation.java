package io.github.kafkak3s.lint;

import io.github.kafkak3s.LineEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A test bundle that is defined as a set of edits to another bundle. The file
 * {@code lint/cases/<ID>.txt} holds the mutations of one rule:
 *
 * <pre>
 * == environment: the id is a constant
 * nodes=servers=1,agents=2
 * &#64; statefulset.yaml
 *    replicas: 3 # expect: KK3006
 *  - name: KAFKA_NODE_ID # expect: KK2101
 * -  valueFrom:
 * -… 2
 * +  value: "1"
 * </pre>
 *
 * <p>The heading names the base, which is a {@link MutationBase} or an earlier bundle in the file,
 * and then the mutation. If the base is omitted, the previous mutation's base is used.
 *
 * <p>{@code @- <file>} deletes a file. Lines after {@code @ <file>} are {@link LineEdits} of that
 * file, which may be new. Edits before the first {@code @} apply to {@code kafka.yaml}. Markers
 * list the expected findings, as in a {@link RuleCase}. All other lines are
 * {@code intent.properties} settings that override the base's settings.
 *
 * @param rule the id of the rule under test
 * @param name the description of the mutation
 * @param base the name of the base bundle
 * @param contextSettings the lint context settings that differ from the base, with markers, as in a
 *     {@link RuleCase}
 * @param edits the edits by file name, with null for a deleted file
 */
record Mutation(
    String rule,
    String name,
    String base,
    String contextSettings,
    Map<String, List<String>> edits) {
  /** Reads the mutations of one rule from its case file. */
  static List<Mutation> read(Path file) throws IOException {
    String rule = file.getFileName().toString().replace(".txt", "");
    List<Mutation> mutations = new ArrayList<>();
    String base = "";
    for (String text : Files.readString(file).split("(?m)^== ")) {
      if (!text.isEmpty()) {
        List<String> lines = text.lines().toList();
        String[] heading = lines.get(0).split(": ", 2);
        base = heading.length > 1 ? heading[0] : base;
        mutations.add(read(rule, heading[heading.length - 1], base, lines));
      }
    }
    return List.copyOf(mutations);
  }

  private static Mutation read(String rule, String name, String base, List<String> lines) {
    StringBuilder intent = new StringBuilder();
    Map<String, List<String>> edits = new TreeMap<>();
    String file = "kafka.yaml";
    for (String line : lines.subList(1, lines.size())) {
      if (line.startsWith("@- ")) {
        edits.put(line.substring(3), null);
      } else if (line.startsWith("@ ")) {
        file = line.substring(2);
      } else if (" +-=".indexOf(line.charAt(0)) >= 0) {
        edits.computeIfAbsent(file, each -> new ArrayList<>()).add(line);
      } else {
        intent.append(line).append('\n');
      }
    }
    return new Mutation(rule, name, base, intent.toString(), edits);
  }

  /** Returns the base bundle with this mutation's lint context applied. */
  MutationBase withContext(MutationBase baseBundle) throws IOException {
    return new MutationBase(
        baseBundle.texts(),
        RuleCase.parseContext(
            RuleCase.stripContextMarkers(contextSettings, new TreeSet<>()), baseBundle.context()));
  }

  /**
   * Applies the edits to the base bundle and returns the resulting case with its expected findings.
   */
  RuleCase applyTo(MutationBase baseBundle) {
    SortedMap<String, String> texts = new TreeMap<>(baseBundle.texts());
    edits.forEach((file, lines) -> texts.compute(
        file,
        (name, text) -> lines == null ? null : LineEdits.apply(text == null ? "" : text, lines)));
    RuleCase spoilt = RuleCase.of(texts, baseBundle.context());
    RuleCase.stripContextMarkers(contextSettings, spoilt.expected());
    return spoilt;
  }
}
