package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.schedule.Action;
import io.github.kafkak3s.faults.schedule.Fault;
import io.github.kafkak3s.faults.schedule.Step;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Carries out the steps of one schedule. */
final class StepRunner {
  private static final Pattern DELETED_POD = Pattern.compile("delete pod ([a-z]\\S*)");
  private static final Pattern VARIABLE = Pattern.compile("\\$([a-z][a-z_]*)");

  /** The time that status gets to print a required diagnosis. */
  private static final Duration DIAGNOSIS_TIME = Duration.ofMinutes(3);

  private final FaultSite site;
  private final WorkloadPod workload;
  private final FaultInjector injector;
  private final ScheduledCommits commits;
  private final Observer observer;
  private final NodeRoles roles;
  private final LoadPod load;
  private final Measurements measurements;
  private final Map<String, String> variables = new HashMap<>();

  /**
   * The time of the latest fault, commit or {@code let}. Steps ignore earlier logs and restarts.
   */
  private long latestChange = System.currentTimeMillis();

  StepRunner(FaultSite site, WorkloadPod workload, FaultInjector injector, HistoryFile history) {
    this.site = site;
    this.workload = workload;
    this.injector = injector;
    this.commits = new ScheduledCommits(site, history, workload.prefix());
    this.observer = new Observer(site, workload, history);
    this.roles = new NodeRoles(site, workload.prefix());
    this.load = new LoadPod(site, workload.directory());
    this.measurements = new Measurements(site.lab(), workload.directory());
    variables.put("namespace", site.namespace().name());
    variables.put("run", workload.prefix().replace(".", ""));
  }

  /** Replaces the known variables in a step. Any other variable is left to the shell. */
  Step resolve(Step step) {
    variables.put("loaded", Long.toString(load.acknowledged()));
    return Step.parse(VARIABLE
        .matcher(step.text())
        .replaceAll(variable ->
            Matcher.quoteReplacement(variables.getOrDefault(variable.group(1), variable.group()))));
  }

  void run(Step step) throws IOException {
    if (step.verb() instanceof Fault fault) {
      latestChange = System.currentTimeMillis();
      injector.inject(fault, step);
      return;
    }
    switch ((Action) step.verb()) {
      case REPAIR -> repair(step.nodes(), EnumSet.allOf(Fault.class));
      case BOOT -> repair(step.nodes(), EnumSet.of(Fault.STOP, Fault.POWER_CUT));
      case COMMIT -> commit(step);
      case SLEEP -> Wait.sleep(Step.parseDuration(step.arguments()));
      case AWAIT_WRITES -> observer.awaitWrites(List.of());
      case AWAIT_IN_SYNC -> awaitInSync(step.nodes());
      case AWAIT_RESTART -> observer.awaitRestarts(step.nodes(), latestChange);
      case VERIFY -> verify();
      case SERVERS -> site.lab().setServerCount(Integer.parseInt(step.arguments()));
      case MOVE_DNS -> site.lab().runOnlyCoreDnsPodOn(step.nodes().get(0));
      case MOVE_CONTROLLER -> roles.moveActiveControllerTo(step.nodes().get(0));
      case CLIENT_DNS -> setClientDns(step.arguments().equals("on"));
      case ENFORCE_POLICIES -> site.lab().run("addon network-policies");
      case SNAPSHOT -> step.nodes().forEach(node -> site.lab().node(node, "save-volumes old"));
      case LET -> bind(step.firstArgument(), step.otherArguments());
      case PASS_YEAR -> Wait.sleep(Aging.YEAR);
      case LONGEST_PAUSE ->
        measurements.report(observer.checkLongestPause(Step.parseDuration(step.arguments())));
      case NO_PROMISE -> injector.waivePromise();
      case ALLOW_LOSS -> injector.allowLoss(Step.parseDuration(step.arguments()));
      case NO_WRITES -> observer.assertNoWritesFor(Step.parseDuration(step.arguments()));
      case AWAIT_REJECTION -> observer.awaitRejection();
      case AWAIT_RESUMPTION -> observer.awaitResumption(Step.parseDuration(step.arguments()));
      case LOAD -> measurements.report(load.write(step.firstArgument(), step.otherArguments()));
      case START_LOAD -> startLoad(step.arguments().split(" ", -1));
      case AWAIT_LOAD_RATE -> awaitLoadRate(step.arguments().split("-", -1));
      case STOP_LOAD -> measurements.report(load.stop());
      case CANCEL_LOAD -> load.delete();
      case BACKUP -> backUp();
      case START_MEASURING -> measurements.start();
      case MEASURE -> measure(step.firstArgument(), step.otherArguments());
      case STATUS -> diagnose(step, observer::runStatus);
      case FIRST_PROBLEM -> diagnose(step, observer::firstProblem);
      case LOG ->
        query(
            step,
            () -> new ContainerLogs(site.lab(), site.namespace().name())
                .kafkaLinesSince(step.nodes(), latestChange));
      case TOOL ->
        query(step, () -> site.brokerOn(step.nodes().get(0)).runTool(step.otherArguments()));
      case IN_POD ->
        step.nodes()
            .forEach(node -> query(step, () -> site.brokerOn(node).exec(step.otherArguments())));
      case ON_NODE ->
        step.nodes()
            .forEach(node -> query(step, () -> site.lab().runOnNode(node, step.otherArguments())));
      case COUNT_RECORDS -> query(step, () -> countRecords(step.arguments()));
      case SH -> query(step, () -> site.sh(step.arguments()));
      case MVN ->
        query(
            step,
            () -> site.project()
                .mvn(
                    step.firstArgument(),
                    Stream.of(step.arguments().split(" ")).skip(1).toArray(String[]::new)));
      case FOLLOW_ADVICE -> followAdvice(step.arguments());
      case RUN_ADVICE -> runAdvice(step.arguments());
      case RUNBOOK -> query(step, () -> new RunbookSteps(site).runInProject(step));
      case RUNBOOK_ON_DISK -> query(step, () -> new RunbookSteps(site).runInLogDirectory(step));
      case CRICTL_CHECK -> query(step, () -> checkWithCrictl(step.nodes().get(0)));
      case NEW_CLIENTS -> workload.writeWithNewClients(Integer.parseInt(step.arguments()));
    }
  }

  private void repair(List<Integer> nodes, Set<Fault> kinds) {
    injector.repair(nodes, kinds);
    commits.publish();
  }

  private void commit(Step step) {
    latestChange = System.currentTimeMillis();
    String[] options = step.arguments().equals("advice") ? editAsAdvised() : new String[0];
    checkOutput(step, () -> commits.commit(step.arguments(), options));
  }

  /**
   * Makes the edits of kafka.yaml that the first problem of status has in its help, and returns the
   * advised options of the goal generate.
   */
  private String[] editAsAdvised() {
    return Wait.forResult("status advises an edit", () -> {
      String problem = assertDoesNotThrow(observer::firstProblem);
      System.out.println(problem.indent(2));
      site.project()
          .write("kafka.yaml", AdvisedEdits.apply(problem, site.project().read("kafka.yaml")));
      return AdvisedEdits.optionsOfGenerate(problem);
    });
  }

  private void startLoad(String[] topicRateAndSize) {
    load.start(topicRateAndSize[0], topicRateAndSize[1], Integer.parseInt(topicRateAndSize[2]));
  }

  private void awaitLoadRate(String[] range) throws IOException {
    measurements.report(load.awaitRate(Long.parseLong(range[0]), Long.parseLong(range[1])));
  }

  /** Starts the backup of each broker now, and waits until all have succeeded. */
  private void backUp() {
    List<String> jobs = new ArrayList<>();
    for (JsonNode cronJob : site.namespace().list("cronjobs")) {
      String name = cronJob.at("/metadata/name").asString();
      if (name.matches(".*-[0-9]+-backup")) {
        String job = name + "-" + System.currentTimeMillis() / 1000;
        site.namespace().kubectl("create", "job", "--from=cronjob/" + name, job);
        jobs.add(job);
      }
    }
    assertFalse(jobs.isEmpty(), "The cluster has no backups");
    // Poll all Jobs together, because Kubernetes deletes each one a minute after it has ended.
    Wait.until("the backups have ended", () -> {
      for (String job : List.copyOf(jobs)) {
        String conditions = conditionsOf(job);
        if (conditions.contains("Failed")) {
          return true;
        }
        if (conditions.contains("Complete")) {
          jobs.remove(job);
        }
      }
      return jobs.isEmpty();
    });
    assertEquals(List.of(), jobs, "A backup has failed");
  }

  private String conditionsOf(String job) {
    return site.namespace().kubectl("get", "job", job, "-o=jsonpath={.status.conditions[*].type}");
  }

  private String countRecords(String topic) {
    return Long.toString(sumOfOffsets(topic, "latest") - sumOfOffsets(topic, "earliest"));
  }

  private long sumOfOffsets(String topic, String time) {
    return site.brokerOn(Lab.SERVER_NODE)
        .runTool("kafka-get-offsets --topic " + topic + " --time " + time)
        .lines()
        .filter(line -> line.startsWith(topic + ":"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(':') + 1)))
        .sum();
  }

  private void measure(String label, String limit) throws IOException {
    measurements.measure(
        label,
        limit.isEmpty()
            ? OptionalInt.empty()
            : OptionalInt.of(Integer.parseInt(limit.replace("%", ""))));
  }

  private void awaitInSync(List<Integer> nodes) {
    observer.awaitWrites(List.of());
    roles.awaitInSync(nodes);
  }

  private void verify() throws IOException {
    assertFalse(observer.history().read().allowsRejection(), "await-resumption must come first");
    observer.awaitWrites(List.of());
    commits.awaitApplied();
    site.cluster().awaitRolloutOfKafka();
    List<String> partitions = new ArrayList<>(commits.declaredPartitions());
    workload.topics().forEach(topic -> partitions.addAll(topic.partitions()));
    observer.awaitWrites(partitions);
    observer.readAllRecords();
    observer.confirmRecovery();
    site.cluster().awaitRolloutWithoutJobs();
    injector.markRecovered();
  }

  private void setClientDns(boolean isOn) {
    workload.unpinAddresses();
    if (!isOn) {
      workload.pinAddresses();
    }
  }

  /**
   * Sets a variable to the number of a lab node, and its {@code _id} variant to the broker's id.
   */
  private void bind(String variable, String role) {
    NodeRoles.FoundNode node = roles.find(role);
    variables.put(variable, Integer.toString(node.number()));
    node.brokerId().ifPresent(id -> variables.put(variable + "_id", Integer.toString(id)));
    latestChange = System.currentTimeMillis();
  }

  /** Runs a command once, or repeats it until it has the output that the step requires. */
  private static void query(Step step, Callable<String> command) {
    if (step.required().isPresent()) {
      Wait.forResult(step.text(), () -> checkOutput(step, command));
    } else {
      checkOutput(step, command);
    }
  }

  /** Repeats a diagnosis until it has the required output. Forbidden output fails at once. */
  private static void diagnose(Step step, Callable<String> command) {
    if (step.required().isEmpty()) {
      checkOutput(step, command);
      return;
    }
    AtomicReference<String> output = new AtomicReference<>();
    Wait.until(step.text(), DIAGNOSIS_TIME, () -> {
      output.set(assertDoesNotThrow(command::call));
      if (!step.forbids(output.get())) {
        checkOutput(step, output::get);
      }
      return true;
    });
    checkOutput(step, output::get);
  }

  private static String checkOutput(Step step, Callable<String> command) {
    String output = assertDoesNotThrow(command::call);
    assertTrue(
        step.accepts(output),
        () -> "Unexpected output, which ends with:\n"
            + output.substring(Math.max(0, output.length() - 5000)));
    return output;
  }

  /**
   * Runs the kubectl command with a given end once status prints it, unless clients can write
   * first.
   */
  private void followAdvice(String endOfCommand) {
    long start = System.currentTimeMillis();
    Wait.until("status advises " + endOfCommand, () -> {
      Optional<String> command = findAdvice(endOfCommand);
      command.ifPresent(site::sh);
      return command.isPresent() || observer.hasResumedSince(start);
    });
  }

  /** Waits until status prints the kubectl command with a given end, and runs it once. */
  private void runAdvice(String endOfCommand) {
    String command = Wait.forResult(
        "status advises " + endOfCommand,
        () -> findAdvice(endOfCommand).orElseThrow(() -> new AssertionError("No such command")));
    Matcher deletion = DELETED_POD.matcher(command);
    if (deletion.find()) {
      String node =
          site.namespace().kubectl("get", "pod", deletion.group(1), "-o=jsonpath={.spec.nodeName}");
      observer
          .history()
          .append(new RestartsAllowed(
              System.currentTimeMillis(), Integer.parseInt(node.strip().replace("node-", "")), 1));
    }
    System.out.println(site.sh(command));
  }

  private Optional<String> findAdvice(String endOfCommand) {
    return Pattern.compile("kubectl .*" + endOfCommand)
        .matcher(assertDoesNotThrow(observer::runStatus))
        .results()
        .findFirst()
        .map(MatchResult::group);
  }

  private String checkWithCrictl(int node) throws IOException {
    return site.lab()
        .runOnNode(
            node,
            Runbook.of("docs/agent/k3s-server-down.md")
                .findBlock(
                    "/tmp/readiness",
                    "sudo k3s crictl",
                    "crictl",
                    "namespace=kafka",
                    "namespace=" + site.namespace().name()));
  }
}
