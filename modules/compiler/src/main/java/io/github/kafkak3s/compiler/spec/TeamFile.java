package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.yaml.MergePatch;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.List;

/**
 * A file with the topics, users and groups of one team. It has the layout of kafka.yaml, so a field
 * has the same path in both kinds of file.
 *
 * @param text the content of the file
 * @param root the parsed document
 * @param include the item of kafka.yaml that includes the file
 */
public record TeamFile(String text, YamlMap root, IncludeSpec include) {
  /** The {@code kind} of a team file. */
  static final String KIND = "KafkaTeam";

  /** The fields of {@code spec} that a team file may set. */
  static final List<Field<KafkaSpec, ?>> FIELDS =
      List.of(KafkaSpec.TOPICS, KafkaSpec.USERS, KafkaSpec.GROUPS);

  /** Returns the name of the file in source locations. */
  public String name() {
    return root.file();
  }

  /** Returns the team's {@code spec} with the overrides of an environment. */
  YamlNode specIn(String environment) {
    YamlMap spec = root.at("spec") instanceof YamlMap written ? written : root.emptyMap();
    YamlMap base = (YamlMap) KafkaSpec.SECTION_TYPE.expandNameLists(spec);
    return root.at(KafkaFileReader.ENVIRONMENTS, environment, "spec") instanceof YamlMap patch
        ? KafkaSpec.SECTION_TYPE.expandNameLists(MergePatch.apply(base, patch))
        : base;
  }
}
