package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.SYNTAX;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_ENVIRONMENT;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNSUPPORTED_VERSION;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Optional;

/**
 * Parses a team file and validates its outline. The topics and users themselves are validated after
 * they have been merged into the cluster.
 *
 * @param environments the environments that kafka.yaml declares
 */
record TeamFileReader(List<String> environments, Findings findings) {
  private static final List<String> SPEC_FIELDS =
      TeamFile.FIELDS.stream().map(Field::name).toList();

  /** Parses a file, or reports errors and returns empty. */
  Optional<TeamFile> read(String name, String text, IncludeSpec include) {
    int before = findings.errorCount();
    List<YamlNode> documents = YamlReader.readAll(name, text, YamlLimits.KAFKA_YAML, findings);
    if (findings.errorCount() > before) {
      return Optional.empty();
    }
    if (documents.size() > 1) {
      findings.add(
          SYNTAX,
          documents.get(1).location(),
          "a team file must contain only one YAML document",
          "move the topics and users into the first document, or into a file of their own");
      return Optional.empty();
    }
    if (documents.isEmpty() || !(documents.get(0) instanceof YamlMap root) || !hasHeader(root)) {
      findings.add(
          UNSUPPORTED_VERSION,
          documents.isEmpty() ? SourceLocation.ofFile(name) : documents.get(0).locationOf("kind"),
          "this file is included at %s, but its apiVersion and kind are not those of a team file"
              .formatted(include.location()),
          "start the file with the lines \"apiVersion: %s\" and \"kind: %s\", or change the included path"
              .formatted(KafkaFileReader.API_VERSION, TeamFile.KIND));
      return Optional.empty();
    }
    SplitValues.reportAll(root, text, findings);
    PlaintextSecrets.reportAll(root, findings);
    checkFields(root, List.of("apiVersion", "kind", "spec", KafkaFileReader.ENVIRONMENTS));
    root.get("spec").ifPresent(this::checkSpec);
    root.get(KafkaFileReader.ENVIRONMENTS).ifPresent(node -> checkEnvironments(root, node));
    return findings.errorCount() > before
        ? Optional.empty()
        : Optional.of(new TeamFile(text, root, include));
  }

  private static boolean hasHeader(YamlMap root) {
    return root.textAt("apiVersion").equals(KafkaFileReader.API_VERSION)
        && root.textAt("kind").equals(TeamFile.KIND);
  }

  private void checkEnvironments(YamlMap root, YamlNode node) {
    requireMap(node);
    YamlNode base = KafkaFileReader.Document.SECTION_TYPE.expandNameLists(root);
    for (YamlMap.Entry environment : node.entriesAt()) {
      if (!environments.contains(environment.name())) {
        findings.add(
            UNKNOWN_ENVIRONMENT,
            environment.keyLocation(),
            "kafka.yaml has no environment \"%s\""
                .formatted(Texts.shortenForDisplay(environment.name())),
            environments.isEmpty()
                ? "remove these overrides, or declare the environment in kafka.yaml"
                : "use one of these environments: " + String.join(", ", environments));
      }
      checkFields(environment.value(), List.of("spec"));
      if (environment.value() instanceof YamlMap patch) {
        patch.get("spec").ifPresent(this::checkSpec);
        KafkaFileReader.warnAboutNamesWithoutValue(base, patch, findings);
      }
    }
  }

  private void checkSpec(YamlNode spec) {
    checkFields(spec, SPEC_FIELDS);
    for (Field<KafkaSpec, ?> field : TeamFile.FIELDS) {
      YamlNode value = spec.at(field.name());
      if (value != null && !isMapOrNull(field.type().expandNameLists(value))) {
        // The field's type reports the error with the same help as in kafka.yaml.
        field.type().read(value, findings);
      }
    }
  }

  private void checkFields(YamlNode node, List<String> allowed) {
    requireMap(node);
    for (YamlMap.Entry entry : node.entriesAt()) {
      if (!allowed.contains(entry.name())) {
        findings.add(
            UNKNOWN_FIELD,
            entry.keyLocation(),
            "a team file cannot set " + SectionType.dottedPathOf(entry.key()),
            unknownFieldHelp(entry.name(), allowed));
      }
    }
  }

  private static String unknownFieldHelp(String name, List<String> allowed) {
    if (SPEC_FIELDS.contains(name)) {
      return "move \"%s\" under \"spec\"".formatted(name);
    }
    return NearestName.findAmong(name, allowed)
        .map(nearest -> "did you mean \"%s\"?".formatted(nearest))
        .orElse("use only %s here. Other settings belong in kafka.yaml"
            .formatted(Texts.joinWithAnd(allowed)));
  }

  private void requireMap(YamlNode node) {
    if (!isMapOrNull(node)) {
      ValueTypes.reportWrongType(node, "a map", findings);
    }
  }

  private static boolean isMapOrNull(YamlNode node) {
    return node instanceof YamlMap || node instanceof YamlScalar scalar && scalar.isNull();
  }
}
