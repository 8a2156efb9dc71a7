package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The team files of a kafka.yaml. Each topic and user belongs to one file, in all environments.
 *
 * @param environments the environments that kafka.yaml declares
 */
record Teams(List<TeamFile> files, List<String> environments) {
  /** Reads the files that a kafka.yaml includes, and reports names that two files declare. */
  static Teams read(SourceFiles sources, YamlMap kafkaYaml, Findings findings) {
    List<String> environments = kafkaYaml.entriesAt(KafkaFileReader.ENVIRONMENTS).stream()
        .map(YamlMap.Entry::name)
        .toList();
    List<TeamFile> files = new ArrayList<>();
    IncludeResolver.resolve(sources, kafkaYaml, findings)
        .forEach((path, include) -> sources
            .read(path, findings)
            .flatMap(text -> new TeamFileReader(environments, findings)
                .read(sources.nameOf(path), text, include))
            .ifPresent(files::add));
    if (!files.isEmpty()) {
      List<YamlMap> documents = Stream.concat(
              Stream.of(kafkaYaml), files.stream().map(TeamFile::root))
          .toList();
      reportDuplicates(documents, KafkaSpec.TOPICS, "topic", findings);
      reportDuplicates(documents, KafkaSpec.USERS, "user", findings);
      reportDuplicates(documents, KafkaSpec.GROUPS, "group", findings);
    }
    return new Teams(List.copyOf(files), environments);
  }

  private static void reportDuplicates(
      List<YamlMap> documents, Field<KafkaSpec, ?> field, String noun, Findings findings) {
    Map<String, SourceLocation> declarations = new HashMap<>();
    for (YamlMap document : documents) {
      declaredNames(document, field).forEach((name, location) -> {
        SourceLocation first = declarations.putIfAbsent(name, location);
        if (first != null) {
          findings.add(
              TeamRules.DECLARED_TWICE,
              location,
              "the %s \"%s\" is also declared at %s"
                  .formatted(noun, Texts.shortenForDisplay(name), first),
              "keep the %s in only one file, together with its overrides for environments"
                  .formatted(noun));
        }
      });
    }
  }

  /** Returns the names that a file declares in any environment, each with its first location. */
  private static Map<String, SourceLocation> declaredNames(
      YamlMap document, Field<KafkaSpec, ?> field) {
    Map<String, SourceLocation> names = new LinkedHashMap<>();
    for (YamlMap.Entry entry : entriesOf(document, field)) {
      names.put(entry.name(), entry.keyLocation());
    }
    for (YamlMap.Entry environment : document.entriesAt(KafkaFileReader.ENVIRONMENTS)) {
      for (YamlMap.Entry entry : entriesOf(environment.value(), field)) {
        if (!isNull(entry.value())) {
          names.putIfAbsent(entry.name(), entry.keyLocation());
        }
      }
    }
    return names;
  }

  private static Collection<YamlMap.Entry> entriesOf(YamlNode document, Field<KafkaSpec, ?> field) {
    YamlNode value = document.at("spec", field.name());
    return value == null ? List.of() : field.type().expandNameLists(value).entriesAt();
  }

  /**
   * Adds the teams' topics and users to a cluster. The entries keep their source locations.
   *
   * @param cluster kafka.yaml with the overrides of the environment
   * @param patch those overrides, in which null also removes the entries of teams
   */
  YamlMap addTo(YamlMap cluster, String environment, YamlMap patch) {
    if (files.isEmpty() || !(cluster.at("spec") instanceof YamlMap written)) {
      return cluster;
    }
    List<YamlNode> teamSpecs =
        files.stream().map(file -> file.specIn(environment)).toList();
    YamlMap spec = (YamlMap) KafkaSpec.SECTION_TYPE.expandNameLists(written);
    for (Field<KafkaSpec, ?> field : TeamFile.FIELDS) {
      if (!isNull(patch.at("spec", field.name()))) {
        List<YamlMap.Entry> entries = teamSpecs.stream()
            .flatMap(team -> team.entriesAt(field.name()).stream())
            .filter(entry -> !isNull(patch.at("spec", field.name(), entry.name())))
            .toList();
        spec = withEntries(spec, field.name(), entries);
      }
    }
    return cluster.withEntry(cluster.byName().get("spec").key(), spec);
  }

  private static YamlMap withEntries(YamlMap spec, String field, List<YamlMap.Entry> added) {
    YamlNode existing = spec.at(field);
    boolean hasWrongType = existing != null && !isNull(existing) && !(existing instanceof YamlMap);
    if (added.isEmpty() || hasWrongType) {
      return spec;
    }
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
    spec.entriesAt(field).forEach(entry -> entries.put(entry.name(), entry));
    added.forEach(entry -> entries.put(entry.name(), entry));
    // Findings about all topics or users point into kafka.yaml, even if it lacks the field.
    YamlScalar key = existing == null
        ? spec.emptyText().withText(field)
        : spec.byName().get(field).key();
    return spec.withEntry(key, key.emptyMap().withEntries(entries));
  }

  private static boolean isNull(YamlNode node) {
    return node instanceof YamlScalar scalar && scalar.isNull();
  }
}
