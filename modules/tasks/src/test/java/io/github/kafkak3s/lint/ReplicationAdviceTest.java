package io.github.kafkak3s.lint;

import static io.github.kafkak3s.lint.ReplicatedCluster.FACTOR;
import static io.github.kafkak3s.lint.ReplicatedCluster.MIN_ISR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlannedProject;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.lint.proof.LostGuarantees;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Follows the printed help of each replication finding, and asks the failure proof and the plan
 * what the edit costs. No guarantee may fall and no write may stop unless the help has said so, and
 * no record may be deleted.
 *
 * <p>{@code -Dkafka-k3s.brokers=1,2,3,4,5} selects the cluster sizes. The default is three brokers.
 */
class ReplicationAdviceTest {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();
  private static final List<RegisteredRule> RULES =
      Bundles.rulesWithIds("KK3006", "KK3014", "KK3501", "KK3502", "KK3503", "KK3504", "KK3505");
  private static final Pattern SETTING = Pattern.compile("([\\w.-]+)(?:=| to |: )(\\d)");
  private static final String DEFAULT_FACTOR = "default.replication.factor";
  private static final LintContext GENERATED = new LintContext(
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Set.of(),
      true,
      List.of(),
      Optional.empty());
  private static final int MAX_STEPS = 4;

  private enum Form {
    KAFKA_YAML,
    HAND_WRITTEN,
    STRIMZI
  }

  private record Input(Form form, ReplicatedCluster cluster) {}

  private record Edit(ReplicatedCluster before, ReplicatedCluster after) {}

  private final Map<Input, List<Finding>> findingsByInput = new HashMap<>();
  private final Map<Edit, List<String>> lossesByEdit = new HashMap<>();
  private final List<String> failures = new ArrayList<>();
  private int followed;

  @TempDir
  Path directory;

  @Test
  void advisesAThirdReplicaInsteadOfALowerMinimum() throws IOException {
    ReplicatedCluster cluster = new ReplicatedCluster(3, Map.of(), Map.of(FACTOR, 2));
    assertEquals(
        List.of("set replicationFactor to 3"),
        findingsOf(Form.KAFKA_YAML, cluster).stream().map(Finding::help).toList());
  }

  @Test
  void warnsOfTwoReplicasWithAMinimumOfOne() throws IOException {
    ReplicatedCluster weak = new ReplicatedCluster(3, Map.of(), Map.of(FACTOR, 2, MIN_ISR, 1));
    for (Form form : Form.values()) {
      assertEquals(
          List.of("KK3504 WARNING"),
          findingsOf(form, weak.withExplicitConfig()).stream()
              .map(each -> each.rule().id() + " " + each.severity())
              .distinct()
              .toList());
    }
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void warnsOfUncleanElectionsOnATopic(Form form) throws IOException {
    ReplicatedCluster cluster =
        new ReplicatedCluster(3, Map.of(), Map.of(MIN_ISR, 7)).withExplicitConfig();
    UnaryOperator<String> unclean =
        text -> text.replace("min.insync.replicas=7", "unclean.leader.election.enable=true")
            .replace("min.insync.replicas: 7", "unclean.leader.election.enable: true");

    List<Finding> findings = switch (form) {
      case KAFKA_YAML -> lintKafkaYaml(unclean.apply(cluster.kafkaYaml("auto")));
      case HAND_WRITTEN -> lintManifests(unclean.apply(cluster.handWrittenManifests()));
      case STRIMZI -> lintManifests(unclean.apply(cluster.strimziResources()));
    };

    assertEquals(
        List.of("KK3014 WARNING"),
        findings.stream().map(each -> each.rule().id() + " " + each.severity()).toList());
    assertEquals(
        form == Form.HAND_WRITTEN, findings.get(0).help().contains("kafka-configs.sh --alter"));
  }

  @Test
  void helpForAScriptAlsoChangesTheExistingTopic() throws IOException {
    ReplicatedCluster weak = new ReplicatedCluster(3, Map.of(), Map.of(FACTOR, 3, MIN_ISR, 1));

    String help =
        findingsOf(Form.HAND_WRITTEN, weak.withExplicitConfig()).get(0).help();

    assertTrue(help.contains("--alter --topic <name> --add-config min.insync.replicas=2"), help);
  }

  @Test
  @Tag("slow")
  void helpStatesEveryCostOfItsEdit() throws IOException {
    int cases = 0;
    for (String brokers : System.getProperty("kafka-k3s.brokers", "3").split(",")) {
      for (ReplicatedCluster cluster : combinations(Integer.parseInt(brokers))) {
        Map<String, ReplicatedCluster> resultByRule = new HashMap<>();
        for (Form form : Form.values()) {
          check(
              form, form == Form.KAFKA_YAML ? cluster : cluster.withExplicitConfig(), resultByRule);
          cases++;
        }
      }
    }
    failures.forEach(System.out::println);
    System.out.printf("%s cases, %s edits, %s failures%n", cases, followed, failures.size());
    assertTrue(followed > 0);
    assertEquals(List.of(), failures.stream().limit(3).toList());
  }

  private static List<ReplicatedCluster> combinations(int brokers) {
    List<ReplicatedCluster> all = new ArrayList<>();
    for (int factor = 1; factor <= brokers + 1; factor++) {
      all.add(new ReplicatedCluster(brokers, Map.of(), Map.of(FACTOR, factor)));
      all.add(new ReplicatedCluster(brokers, Map.of(), Map.of(MIN_ISR, factor)));
      all.add(new ReplicatedCluster(brokers, Map.of(DEFAULT_FACTOR, factor), Map.of()));
      all.add(new ReplicatedCluster(brokers, Map.of(DEFAULT_FACTOR, 1), Map.of(FACTOR, factor)));
      for (int minIsr = 1; minIsr <= brokers + 1; minIsr++) {
        all.add(new ReplicatedCluster(brokers, Map.of(), Map.of(FACTOR, factor, MIN_ISR, minIsr)));
        all.add(new ReplicatedCluster(brokers, Map.of(MIN_ISR, minIsr), Map.of(FACTOR, factor)));
        for (Map<String, Integer> config : List.of(
            Map.of(DEFAULT_FACTOR, factor, MIN_ISR, minIsr),
            Map.of("offsets.topic.replication.factor", factor, MIN_ISR, minIsr),
            Map.of(
                "transaction.state.log.replication.factor",
                factor,
                "transaction.state.log.min.isr",
                minIsr))) {
          all.add(new ReplicatedCluster(brokers, config, Map.of()));
        }
      }
    }
    return all;
  }

  private void check(
      Form form, ReplicatedCluster cluster, Map<String, ReplicatedCluster> resultByRule)
      throws IOException {
    List<Finding> findings = findingsOf(form, cluster);
    boolean hasMinimumOfOne =
        cluster.allSettings().stream().anyMatch(each -> each.factor() > 1 && each.minIsr() == 1);
    require(
        !hasMinimumOfOne || !findings.isEmpty(), form + " " + cluster, "a minimum of 1 is silent");
    for (Finding finding : findings) {
      String context =
          "%s %s %s \"%s\"".formatted(finding.rule().id(), form, cluster, finding.help());
      ReplicatedCluster next = follow(cluster, finding);
      if (isAboutTopic(finding)) {
        ReplicatedCluster other = resultByRule.computeIfAbsent(finding.rule().id(), id -> next);
        require(other.topic().equals(next.topic()), context, "another form gets other advice");
      }
      for (String option : optionsOf(finding)) {
        checkCosts(form, new Edit(cluster, apply(option, cluster, finding)), option, context);
        followed++;
      }
      require(endsWithoutFindings(form, next), context, "the advice never ends");
    }
  }

  private void checkCosts(Form form, Edit edit, String help, String context) throws IOException {
    List<ReplicaSettings> before = edit.before().allSettings();
    int brokers = edit.before().brokers();
    boolean hasEnoughBrokers = brokers > 2
        && before.stream().allMatch(each -> each.factor() <= brokers && each.minIsr() < brokers);
    for (String loss : lossesOf(edit)) {
      if (loss.startsWith("writes stop")) {
        require(help.contains("Writes then stop"), context, "does not say that " + loss);
      } else {
        require(help.contains(" on only "), context, "does not say that " + loss);
        require(!hasEnoughBrokers, context, "more replicas would avoid that " + loss);
      }
    }
    // Without the provisioner, an existing topic keeps its replicas.
    long minIsr = edit.after().allSettings().get(0).minIsr();
    if (form != Form.KAFKA_YAML
        && minIsr > before.get(0).minIsr()
        && !edit.before().config().equals(edit.after().config())) {
      require(
          help.contains("first give existing topics at least " + (minIsr + 1)),
          context,
          "stops writes to existing topics");
    }
  }

  private boolean endsWithoutFindings(Form form, ReplicatedCluster start) throws IOException {
    ReplicatedCluster cluster = start;
    for (int step = 0; step < MAX_STEPS && !findingsOf(form, cluster).isEmpty(); step++) {
      cluster = follow(cluster, findingsOf(form, cluster).get(0));
    }
    return findingsOf(form, cluster).isEmpty();
  }

  private void require(boolean condition, String context, String problem) {
    if (!condition) {
      failures.add(context + ": " + problem);
    }
  }

  private static List<String> optionsOf(Finding finding) {
    return List.of(finding.help().split("To stay with two brokers"));
  }

  private static ReplicatedCluster follow(ReplicatedCluster cluster, Finding finding) {
    return apply(optionsOf(finding).get(0), cluster, finding);
  }

  private static boolean isAboutTopic(Finding finding) {
    return finding.message().contains("orders");
  }

  private static ReplicatedCluster apply(String help, ReplicatedCluster cluster, Finding finding) {
    Map<String, Integer> config = new TreeMap<>(cluster.config());
    Map<String, Integer> topic = new TreeMap<>(cluster.topic());
    for (MatchResult setting : SETTING.matcher(help).results().toList()) {
      String name =
          setting.group(1).replace("KAFKA_", "").replace('_', '.').toLowerCase(Locale.ROOT);
      int value = Integer.parseInt(setting.group(2));
      if (isAboutTopic(finding)) {
        topic.put(name.equals(MIN_ISR) ? MIN_ISR : FACTOR, value);
      } else {
        config.put(name, value);
      }
    }
    return new ReplicatedCluster(
        help.startsWith("run a third broker") ? 3 : cluster.brokers(), config, topic);
  }

  /** Plans an edit of the equivalent kafka.yaml, and returns the guarantees that it weakens. */
  private List<String> lossesOf(Edit written) throws IOException {
    Edit edit = new Edit(deployable(written.before()), deployable(written.after()));
    if (!lossesByEdit.containsKey(edit)) {
      // With an explicit budget, the compiler accepts settings that block writes.
      PlannedProject project = new PlannedProject(edit.before().kafkaYaml("1"));
      ManifestModel before = modelOf(ManifestSet.of(project.bundle(), "deploy", new Findings()));
      Plan plan = project.commit(edit.after().kafkaYaml("1"));
      ManifestModel after = modelOf(ManifestSet.of(project.bundle(), "deploy", new Findings()));
      require(
          !plan.sections().containsKey(Change.Section.DELETES_RECORDS),
          edit.toString(),
          "deletes records");
      lossesByEdit.put(edit, LostGuarantees.between(before, after));
    }
    return lossesByEdit.get(edit);
  }

  /**
   * Caps the topic's factor, because no existing topic has more replicas than there are brokers.
   */
  private static ReplicatedCluster deployable(ReplicatedCluster cluster) {
    Map<String, Integer> topic = new TreeMap<>(cluster.topic());
    topic.computeIfPresent(FACTOR, (name, factor) -> Math.min(factor, cluster.brokers()));
    return new ReplicatedCluster(cluster.brokers(), cluster.withExplicitConfig().config(), topic);
  }

  private List<Finding> findingsOf(Form form, ReplicatedCluster cluster) throws IOException {
    Input input = new Input(form, cluster);
    if (!findingsByInput.containsKey(input)) {
      findingsByInput.put(
          input,
          switch (form) {
            case KAFKA_YAML -> lintKafkaYaml(cluster.kafkaYaml("auto"));
            case HAND_WRITTEN -> lintManifests(cluster.handWrittenManifests());
            case STRIMZI -> lintManifests(cluster.strimziResources());
          });
    }
    return findingsByInput.get(input);
  }

  private List<Finding> lintKafkaYaml(String text) throws IOException {
    Findings findings = new Findings();
    return KafkaCompiler.compile(
            directory, Files.writeString(directory.resolve("kafka.yaml"), text), findings)
        .map(compiled -> ManifestSet.of(compiled.bundles().get(0), "deploy", findings))
        .map(set ->
            lint(new LintInput(ManifestModel.of(set, GENERATED, CATALOGUES), findings.sorted())))
        .orElseGet(findings::sorted);
  }

  private static List<Finding> lintManifests(String text) {
    return lint(Bundles.parse(Map.of("cluster.yaml", text), LintContext.NONE));
  }

  private static List<Finding> lint(LintInput input) {
    return Bundles.runRules(RULES, input).stream().map(ObjectFinding::finding).toList();
  }

  private static ManifestModel modelOf(ManifestSet set) {
    return ManifestModel.of(set, LintContext.NONE, CATALOGUES);
  }
}
