package io.github.kafkak3s.bench;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.plan.ConsolePlan;
import io.github.kafkak3s.compiler.plan.JsonPlan;
import io.github.kafkak3s.compiler.plan.MarkdownPlan;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlanReport;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Measures reading two bundles, the transition rules, the plan and its three formats. Half of the
 * topics are deleted and the others get a shorter retention. There is one user for every 20 topics.
 */
public final class PlanBenchmark {
  private static final int RUNS = 7;
  private static final int TOPICS_PER_USER = 20;

  private PlanBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    Path work = Path.of(arguments[0]);
    // Measure the large case first, so that the small case does not pay for the JIT warm-up.
    double large = measure(work, 10_000);
    double small = measure(work, 1_000);
    System.out.printf(Locale.ROOT, "ratio %.1f%n", large / small);
  }

  private static double measure(Path work, int topics) throws IOException {
    Path project = Files.createDirectories(work.resolve("topics-" + topics));
    Bundle before = compile(project, kafkaYaml(topics, false));
    Path directory = Files.createDirectories(project.resolve("deploy/kafka"));
    for (Map.Entry<String, String> file : before.files().entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    Bundle after = compile(project, kafkaYaml(topics, true));

    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    double[] millis = new double[RUNS];
    String result = plan(project, after);
    for (int run = 0; run < RUNS; run++) {
      long start = threads.getCurrentThreadCpuTime();
      result = plan(project, after);
      millis[run] = (threads.getCurrentThreadCpuTime() - start) / 1e6;
    }
    Arrays.sort(millis);
    System.out.printf(Locale.ROOT, "%,d topics: %.0f ms (%s)%n", topics, millis[RUNS / 2], result);
    return millis[RUNS / 2];
  }

  private static String plan(Path project, Bundle after) {
    Planner planner = new Planner();
    Findings findings = new Findings();
    Transitions.compareBundles(committed(project), List.of(after), Set.of(), findings, planner);
    Plan plan = new Plan("kafka", planner.changesByDirectory().get("kafka"), List.of());
    PlanReport report = new PlanReport("kafka.yaml", Optional.of("deploy"), List.of(plan), findings.sorted(), Optional.empty());
    return "%s changes, %s console lines, %s characters of Markdown and %s of JSON".formatted(
        plan.changes().size(), ConsolePlan.format(report, "plan.md").size(), MarkdownPlan.format(report).length(), JsonPlan.format(report).length());
  }

  private static String kafkaYaml(int topics, boolean isChanged) {
    StringBuilder text = new StringBuilder("""
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: 3, storage: {size: 100Ti}}}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          topics:
        """);
    List<String> changes = List.of("state: absent", "config: {retention.ms: 1d}");
    for (int i = 0; i < topics; i++) {
      String fields = isChanged ? changes.get(i % 2) : "";
      text.append("    team%s.t%s: {%s}\n".formatted(i / TOPICS_PER_USER, i, fields));
    }
    text.append("  users:\n");
    for (int i = 0; i < topics / TOPICS_PER_USER; i++) {
      text.append("    u%s: {%s: [team%s.*]}\n".formatted(i, isChanged ? "reads" : "writes", i));
    }
    return text.toString();
  }

  private static Bundle compile(Path project, String text) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    return KafkaCompiler.compile(new SourceFiles(project, file), committed(project), CompileOptions.NONE, findings)
        .orElseThrow(() -> new IllegalStateException(findings.sorted().get(0).toString()))
        .bundles().get(0);
  }

  private static CommittedBundles committed(Path project) {
    return CommittedBundles.of(project.resolve("deploy"), "deploy");
  }
}
