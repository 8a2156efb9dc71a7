package io.github.kafkak3s;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Mutates manifests either as trees, which keeps them valid YAML, or line by line, which often does
 * not.
 */
public final class ManifestMutator {
  private final TextMutator texts;
  private final TreeMutator trees;
  private final List<String> comments;

  /**
   * Creates a mutator.
   *
   * @param donors the manifests to copy fragments from
   * @param rules the rule ids and slugs to use in suppression comments
   */
  public ManifestMutator(Collection<String> donors, List<String> rules) {
    texts = new TextMutator(List.copyOf(donors), EdgeCaseValues.VALUES);
    trees = new TreeMutator(
        donors.stream().map(MutableYamlTree::parse).toList(), texts, EdgeCaseValues.VALUES);
    comments = buildSuppressionComments(rules);
  }

  private static List<String> buildSuppressionComments(List<String> rules) {
    List<String> comments = new ArrayList<>();
    for (String rule : rules) {
      comments.add(rule + " because");
    }
    comments.addAll(List.of(
        "",
        "*",
        "* all",
        rules.get(0) + "," + rules.get(1) + " both",
        rules.get(0) + " until=2026-11-24 today",
        rules.get(0) + " until=2026-11-23 over",
        rules.get(0) + " until=99999-99-99 never",
        rules.get(0) + " until=",
        "KK9999 there is none",
        "\u202eKK1001 \u0007 hidden"));
    return List.copyOf(comments);
  }

  public String mutate(String text, Choices choices) {
    int way = choices.nextIntBelow(8);
    if (way < 2) {
      return texts.mutate(text, choices);
    }
    MutableYamlTree documents = MutableYamlTree.parse(text);
    trees.mutate(documents, choices);
    return switch (way) {
      case 2 -> documents.withValidJsonScalars().toJson();
      case 3 -> texts.mutate(documents.toBlockYaml(), choices);
      case 4 -> insertSuppressionComments(documents.toBlockYaml(), choices);
      default -> documents.toBlockYaml();
    };
  }

  /** Inserts suppression comments at line ends and between lines. */
  private String insertSuppressionComments(String text, Choices choices) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    int count = 1 + choices.nextIntBelow(4);
    for (int i = 0; i < count && !lines.isEmpty(); i++) {
      int at = choices.nextIntBelow(lines.size());
      String comment = "# kafka-k3s:ignore " + choices.pick(comments);
      if (choices.nextIntBelow(2) == 0) {
        lines.set(at, lines.get(at) + " " + comment);
      } else {
        lines.add(at, comment);
      }
    }
    return String.join("\n", lines) + "\n";
  }
}
