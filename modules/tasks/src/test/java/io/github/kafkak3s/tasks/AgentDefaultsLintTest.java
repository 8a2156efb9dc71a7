package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.AgentBundles.operation;
import static io.github.kafkak3s.tasks.AgentBundles.patch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.TokenValidation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      remove  | command/5 | ''                                  | KK7020 error
      replace | command/5 | KAFKA_OPTS=-Dkafka-k3s.recovery=true | KK7020 error
      replace | command/5 | KAFKA_OPTS=-javaagent:/tmp/jmx.jar  | KK7020 error
      remove  | command/6 | ''                                  | ''
      """)
  void reportsProbeThatNeedsAbsentAgent(String op, String path, String value, String expected)
      throws IOException {
    assertEquals(expected, lint(patch(operation(op, path, value)), "KK7020"));
  }

  @Test
  void acceptsPatchThatAlsoReplacesTheProbe() throws IOException {
    assertEquals(
        "",
        lint(
            patch(
                operation("remove", "command/5", ""),
                operation("replace", "readinessProbe", "{tcpSocket: {port: 9092}}")),
            "KK7020"));
  }

  @Test
  void reportsClassOnlyIfNothingLoadsItsJar() throws IOException {
    String tls = "tls: {secret: tls}; ";
    String removal = operation("remove", "command/5", "");
    String validator = operation(
        "add",
        "args/-",
        "--override=listener.name.client." + TokenValidation.HANDLER_PROPERTY + "="
            + TokenValidation.HANDLER_CLASS);

    assertEquals("", lint(tls + patch(removal), "KK3009"));
    assertEquals("KK3009 error", lint(tls + patch(removal, removal), "KK3009"));
    assertEquals("KK3009 error", lint("agent: false; " + patch(validator), "KK3009"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tls: {secret: tls}",
        "version: 3.9.1",
        "nodePools: {bus: {replicas: 1, storage: {size: 9Gi}}}",
        "guarantees: {durability: {nodeFailures: 1, powerCut: true}}"
      })
  void decliningTheAgentIsNoFinding(String field) throws IOException {
    assertEquals(lint(field, ".*"), lint("agent: false; " + field, ".*"));
  }

  @ParameterizedTest
  @CsvSource({"agent: true, ''", "agent: false; bootstrap: false, ''", "agent: false, KK3508 error"
  })
  void reportsGuaranteeThatNeedsTheAgent(String fields, String expected) throws IOException {
    // Every replica acknowledges, so that only the controllers can lose records with two disks.
    String replication =
        "podDisruptionBudget: 1; config: {min.insync.replicas: 3, transaction.state.log.min.isr: 3, share.coordinator.state.topic.min.isr: 3}";
    assertEquals(
        expected,
        lint(
            fields + "; " + replication + "; guarantees: {durability: {nodeFailures: 2}}",
            "KK3508"));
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
