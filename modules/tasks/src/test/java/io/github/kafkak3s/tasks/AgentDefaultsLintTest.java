package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.AgentBundles.operation;
import static io.github.kafkak3s.tasks.AgentBundles.patch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that lint understands the space guard and the generated startup probe. */
class AgentDefaultsLintTest {
  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replace | startupProbe/exec/command/5   | "3600" | ''
      replace | startupProbe/exec/command/5   | "60"   | KK7001 warning
      replace | startupProbe/failureThreshold | 720    | ''
      replace | startupProbe/failureThreshold | 10     | KK7001 error
      add     | args/- | --override=authorizer.class.name=io.github.kafkak3s.node.SpaceGuardWithoutAcls | ''
      """)
  void checksPatchedContainer(String op, String path, String value, String expected)
      throws IOException {
    assertEquals(expected, lint(patch(operation(op, path, value)), "KK7001|KK8014"));
  }

  @ParameterizedTest
  @CsvSource({
    "--override=a=b, ''",
    "--override=authorizer.class.name=io.github.kafkak3s.node.SpaceGuardWithoutAcls, KK8014 error"
  })
  void reportsGuardWithoutAgent(String argument, String expected) throws IOException {
    String patch = patch(
        operation("replace", "command/5", "KAFKA_OPTS=-Da=b"),
        operation("add", "args/-", argument));
    assertEquals(expected, lint(patch, "KK8014"));
  }

  @ParameterizedTest
  @CsvSource({
    "restart: now",
    "tls: {secret: tls}",
    "'tls: {secret: tls}\n  authentication: scram-sha-512'",
    "config: {initial.broker.registration.timeout.ms: 3600000}"
  })
  void guardChangesNoFinding(String field) throws IOException {
    assertEquals(lint(field + "\n  rejectWritesOnFullDisks: false", ".*"), lint(field, ".*"));
    assertEquals("", lint(field, "KK7001"));
  }

  private String lint(String field, String rules) throws IOException {
    Compilation compilation = AgentBundles.compile(project, field);
    return CompiledBundles.lint(compilation, new Findings()).findings().stream()
        .filter(each -> each.rule().id().matches(rules))
        .map(each -> each.rule().id() + " " + each.severity().label())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
