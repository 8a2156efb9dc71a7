package io.github.kafkak3s.brokers.report;

import static io.github.kafkak3s.brokers.rehearse.StepResult.Outcome.FAILED;
import static io.github.kafkak3s.brokers.rehearse.StepResult.Outcome.PASSED;
import static io.github.kafkak3s.brokers.rehearse.StepResult.Outcome.SKIPPED;
import static io.github.kafkak3s.brokers.rehearse.StepResult.Outcome.UNFINISHED;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.rehearse.Prediction;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.PodInfo;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.brokers.rehearse.Step;
import io.github.kafkak3s.brokers.rehearse.StepResult;
import io.github.kafkak3s.brokers.rehearse.Timeline;
import io.github.kafkak3s.brokers.rehearse.Timeline.ActionMarker;
import io.github.kafkak3s.brokers.rehearse.Timeline.LatencyBucket;
import io.github.kafkak3s.brokers.rehearse.Timeline.LeaderChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.PartitionChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.Span;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Rehearsal results for report tests, including both realistic and extreme cases. */
public final class Rehearsals {
  /** Text that would break unescaped HTML, a terminal or the text direction. */
  static final String HOSTILE_TEXT =
      "</title><script>alert(1)</script>\"'&amp; \u0001\u001b[31m\u0085\u202eevil\u2066 \ud800 \uFFFE"
          + " \u2028 שלום é 😀 \n]]> --> ";

  private static final List<String> THREE_PODS = List.of("kafka-0", "kafka-1", "kafka-2");
  private static final Optional<String> ONE_NODE_FAILURE_GUARANTEE =
      Optional.of("writes: 1 node failure");

  private Rehearsals() {}

  /** Returns a successful rehearsal of three combined nodes. */
  public static Rehearsal passingRehearsal() {
    List<StepResult> steps = List.of(
        new StepResult(
            Step.FORM, 0, 4130, PASSED, "3 pods formatted and ready, kafka-0 leads", List.of()),
        new StepResult(
            Step.TOPICS,
            4130,
            5720,
            PASSED,
            "2 topics with 4 partitions, __consumer_offsets by its first use",
            List.of()),
        new StepResult(
            Step.ROLL,
            5720,
            23950,
            PASSED,
            "3 pods replaced one at a time, longest wait for an acknowledgement 412 ms",
            List.of("kafka-2 was away for 4.9 s", "kafka-1 was away for 5.1 s")),
        new StepResult(
            Step.KILL,
            23950,
            64200,
            PASSED,
            "3 brokers killed and returned, the active controller twice among them",
            List.of()),
        new StepResult(
            Step.LIMITS,
            64200,
            92400,
            PASSED,
            "1 pod away is survived, 2 pods away are not, and all is well when they are back",
            List.of()),
        new StepResult(
            Step.DISKS, 0, 0, SKIPPED, "the pods carry brokers, whose records would go", List.of()),
        new StepResult(
            Step.VERIFY, 92400, 94860, PASSED, "17,284 acknowledged records read", List.of()));
    return new Rehearsal(
        "deploy/production/kafka.yaml",
        "kafka/kafka",
        "4.3.1",
        combinedPods(),
        steps,
        predictions(),
        new Traffic(17_290, 17_284, 6, 17_284, 0, 21_240, 69_060),
        timeline(),
        localChanges(),
        List.of(
            "ServiceAccount, NetworkPolicy and PodDisruptionBudget are Kubernetes' own and have no"
                + " effect here.",
            "The listener EXTERNAL is started, but no client came through it."));
  }

  /** Returns a rehearsal that timed out during the rolling update. */
  public static Rehearsal timedOutRehearsal() {
    Rehearsal unformed = rehearsalWithoutQuorum();
    String late = "not tried, the time of the rehearsal was over";
    return new Rehearsal(
        unformed.file(),
        unformed.cluster(),
        unformed.release(),
        unformed.pods(),
        List.of(
            new StepResult(Step.FORM, 0, 4130, PASSED, "2 pods formed a cluster", List.of()),
            new StepResult(
                Step.ROLL,
                4130,
                30_000,
                UNFINISHED,
                "not done when the time of the rehearsal was over, 30.0 s",
                List.of("k-1 is not ready")),
            new StepResult(Step.KILL, 30_000, 30_000, SKIPPED, late, List.of()),
            new StepResult(Step.VERIFY, 30_000, 30_000, SKIPPED, late, List.of())),
        unformed.predictions(),
        unformed.traffic(),
        unformed.timeline(),
        unformed.localChanges(),
        unformed.untestedParts());
  }

  /**
   * Returns {@link #passingRehearsal} with a broken guarantee, failed steps, lost records and a
   * disagreement.
   */
  public static Rehearsal failedRehearsal() {
    Rehearsal good = passingRehearsal();
    List<StepResult> steps = new ArrayList<>(good.steps());
    steps.set(
        3,
        new StepResult(
            Step.KILL,
            23950,
            64200,
            FAILED,
            "kafka-1 did not come back within 30.0 s",
            List.of(
                "kafka-1 ended with status 1; the last lines of its log:",
                "[2026-01-01 00:00:00] ERROR Exiting Kafka due to fatal exception"
                    + " (kafka.Kafka$)\njava.lang.IllegalArgumentException: requirement failed:"
                    + " advertised.listeners cannot use the nonroutable meta-address 0.0.0.0\n\n")));
    steps.set(
        6,
        new StepResult(
            Step.VERIFY,
            92400,
            94860,
            FAILED,
            "3 acknowledged records could not be read",
            List.of("orders-0: offsets 118, 119 and 120")));
    List<Prediction> claims = new ArrayList<>(good.predictions());
    claims.set(
        1,
        prediction(
            Capability.WRITES,
            "kafka-0 is killed",
            List.of("kafka-0"),
            ONE_NODE_FAILURE_GUARANTEE,
            true,
            false,
            "nothing acknowledged on orders-0 in 9.8 s, then kafka-0 came back"));
    return new Rehearsal(
        good.file(),
        good.cluster(),
        good.release(),
        good.pods(),
        steps,
        claims,
        new Traffic(17_310, 17_284, 6, 17_281, 3, 21_240, 69_060),
        good.timeline(),
        good.localChanges(),
        good.untestedParts());
  }

  /** Returns a rehearsal whose only problem is a wrong prediction by the model. */
  public static Rehearsal rehearsalWithDisagreement() {
    Rehearsal good = passingRehearsal();
    List<Prediction> claims = new ArrayList<>(good.predictions());
    claims.set(
        4,
        prediction(
            Capability.WRITES,
            "kafka-1 and kafka-2 are killed, kafka-0 being away",
            List.of("kafka-1", "kafka-2"),
            Optional.empty(),
            false,
            true,
            "first acknowledgement after 1.2 s"));
    return new Rehearsal(
        good.file(),
        good.cluster(),
        good.release(),
        good.pods(),
        good.steps(),
        claims,
        good.traffic(),
        good.timeline(),
        good.localChanges(),
        good.untestedParts());
  }

  /** Returns a rehearsal that ended because the quorum did not form. */
  public static Rehearsal rehearsalWithoutQuorum() {
    List<Span> spans = List.of(
        new Span("k-0", 0, 30_000, "starting"),
        new Span("k-1", 0, 2100, "starting"),
        new Span("k-1", 2100, 30_000, "down"));
    return new Rehearsal(
        "manifests/kafka.yaml",
        "default/k",
        "3.9.2",
        List.of(
            new PodInfo("k-0", 1, List.of("controller"), "StatefulSet/k"),
            new PodInfo("k-1", 2, List.of("broker"), "StatefulSet/k")),
        List.of(
            new StepResult(
                Step.FORM,
                0,
                30_000,
                FAILED,
                "the quorum did not form within 30.0 s",
                List.of("k-1: java.net.UnknownHostException: k-0.k-headless: Name not known")),
            new StepResult(Step.ROLL, 0, 0, SKIPPED, "the cluster did not form", List.of())),
        List.of(),
        new Traffic(0, 0, 0, 0, 0, 0, 0),
        new Timeline(spans, List.of(), List.of(), List.of(), List.of()),
        List.of(),
        List.of());
  }

  /** Returns a rehearsal with no pods, steps or predictions. */
  public static Rehearsal empty() {
    return new Rehearsal(
        "f.yaml",
        "default/k",
        "4.4.0",
        List.of(),
        List.of(),
        List.of(),
        new Traffic(0, 0, 0, 0, 0, 0, 0),
        new Timeline(List.of(), List.of(), List.of(), List.of(), List.of()),
        List.of(),
        List.of());
  }

  /** Returns a rehearsal with hostile text in every field and inconsistent timestamps. */
  public static Rehearsal rehearsalWithHostileText() {
    String wide = "w".repeat(5000) + HOSTILE_TEXT;
    return new Rehearsal(
        HOSTILE_TEXT,
        HOSTILE_TEXT,
        HOSTILE_TEXT,
        List.of(
            new PodInfo(HOSTILE_TEXT, -1, List.of(HOSTILE_TEXT, wide), HOSTILE_TEXT),
            new PodInfo(wide, Integer.MAX_VALUE, List.of(), "")),
        List.of(
            new StepResult(
                Step.FORM, 0, 900, FAILED, HOSTILE_TEXT, List.of(HOSTILE_TEXT, wide, "")),
            new StepResult(Step.KILL, 800, 700, SKIPPED, wide, List.of())),
        List.of(
            new Prediction(
                Capability.READS,
                HOSTILE_TEXT,
                List.of(HOSTILE_TEXT),
                Optional.of(HOSTILE_TEXT),
                Optional.of(true),
                Optional.of(false),
                wide),
            new Prediction(
                Capability.DURABILITY,
                wide,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "")),
        new Traffic(Long.MAX_VALUE, 1, 1, 1, 1, 5000, 99_000),
        new Timeline(
            List.of(
                new Span(HOSTILE_TEXT, 900, 100, "ready"),
                new Span(wide, 0, 800, HOSTILE_TEXT),
                new Span("nobody", 0, 900, "ready")),
            List.of(new LeaderChange(0, HOSTILE_TEXT), new LeaderChange(400, "")),
            List.of(
                new PartitionChange(700, HOSTILE_TEXT, "", List.of()),
                new PartitionChange(0, HOSTILE_TEXT, HOSTILE_TEXT, List.of(HOSTILE_TEXT)),
                new PartitionChange(0, wide, wide, List.of(wide))),
            List.of(new LatencyBucket(0, 0, 0, 0), new LatencyBucket(0, 3, Long.MAX_VALUE, 2)),
            List.of(new ActionMarker(-5, HOSTILE_TEXT), new ActionMarker(100, wide))),
        List.of(
            new LocalChange(List.of(HOSTILE_TEXT), HOSTILE_TEXT, HOSTILE_TEXT, wide, HOSTILE_TEXT),
            new LocalChange(
                List.of("k-0"),
                "listener.name.client.plain.sasl.jaas.config",
                "PlainLoginModule required password=\"hunter2\";",
                "hunter3",
                "thrown away"),
            new LocalChange(
                List.of("k-0"), "ssl.keystore.password", "hunter2", "hunter3", "thrown away")),
        List.of(HOSTILE_TEXT, wide));
  }

  /** Returns a very large rehearsal: 12 pods, 60 partitions and ten minutes. */
  public static Rehearsal largeRehearsal() {
    long end = 600_000;
    List<String> names =
        IntStream.range(0, 12).mapToObj(i -> "kafka-orders-europe-" + i).toList();
    List<PodInfo> pods = new ArrayList<>();
    List<Span> spans = new ArrayList<>();
    List<ActionMarker> marks = new ArrayList<>();
    List<PartitionChange> partitions = new ArrayList<>();
    List<Prediction> claims = new ArrayList<>();
    List<LocalChange> replacements = new ArrayList<>();
    List<String> events = new ArrayList<>(List.of("a roll"));
    for (int pod = 0; pod < names.size(); pod++) {
      String name = names.get(pod);
      pods.add(new PodInfo(name, pod, List.of("broker", "controller"), "StatefulSet/kafka-orders"));
      events.add(name + " is killed");
      long from = 60_000 + pod * 40_000L;
      spans.add(new Span(name, 0, 6000, "starting"));
      spans.add(new Span(name, 6000, from, "ready"));
      spans.add(new Span(name, from, from + 12_000, "down"));
      spans.add(new Span(name, from + 12_000, from + 16_000, "starting"));
      spans.add(new Span(name, from + 16_000, end, "ready"));
      marks.add(new ActionMarker(from, name + " is killed"));
      marks.add(new ActionMarker(from + 12_000, name + " is started"));
      for (String what : List.of("listeners", "log.dirs", "controller.quorum.voters")) {
        replacements.add(new LocalChange(
            List.of(name), what, "PLAINTEXT://:9092,CONTROLLER://:9093", "127.0.0.1", "one host"));
      }
    }
    for (int partition = 0; partition < 60; partition++) {
      String name = "topic-" + partition / 6 + "-" + partition % 6;
      List<String> all = IntStream.range(0, 3)
          .mapToObj(replica -> names.get((names.indexOf(names.get(0)) + replica) % 12))
          .toList();
      for (long at = 8000 + partition; at < end; at += 10_000) {
        boolean isWhole = at / 10_000 % 2 == 0;
        boolean isLed = at / 10_000 % 7 > 0;
        partitions.add(new PartitionChange(
            at, name, isLed ? all.get(0) : "", isWhole ? all : all.subList(0, isLed ? 2 : 0)));
      }
    }
    for (Capability promise : Capability.values()) {
      events.forEach(event -> claims.add(prediction(
          promise,
          event,
          List.of(),
          ONE_NODE_FAILURE_GUARANTEE,
          true,
          true,
          "first acknowledgement after 9.4 s")));
    }
    List<LatencyBucket> latencies = new ArrayList<>();
    for (long at = 8000; at < end; at += 250) {
      latencies.add(new LatencyBucket(
          at, 40 + (int) (at / 250 % 17), 3 + at * 7919 % 97, at % 9000 == 0 ? 1 : 0));
    }
    List<StepResult> steps = List.of(
        new StepResult(Step.FORM, 0, 8000, PASSED, "12 pods ready", List.of()),
        new StepResult(Step.ROLL, 8000, 60_000, PASSED, "12 pods replaced", List.of()),
        new StepResult(Step.KILL, 60_000, 590_000, PASSED, "12 brokers killed", List.of()),
        new StepResult(Step.VERIFY, 590_000, end, PASSED, "all records read", List.of()));
    return new Rehearsal(
        "deploy/kafka.yaml",
        "orders/kafka-orders-europe",
        "4.4.0",
        pods,
        steps,
        claims,
        new Traffic(120_066, 120_000, 66, 120_000, 0, 9400, 61_000),
        new Timeline(
            spans, List.of(new LeaderChange(5000, names.get(3))), partitions, latencies, marks),
        replacements,
        List.of());
  }

  private static List<PodInfo> combinedPods() {
    List<PodInfo> pods = new ArrayList<>();
    for (int i = 0; i < THREE_PODS.size(); i++) {
      pods.add(
          new PodInfo(THREE_PODS.get(i), i, List.of("broker", "controller"), "StatefulSet/kafka"));
    }
    return pods;
  }

  private static List<Prediction> predictions() {
    List<Prediction> claims = new ArrayList<>();
    List<String> two = List.of("kafka-1", "kafka-2");
    for (Capability promise : List.of(Capability.WRITES, Capability.READS, Capability.CONTROL)) {
      Optional<String> guarantee = promise == Capability.CONTROL
          ? Optional.empty()
          : Optional.of(promise.displayName() + ": 1 node failure");
      boolean isWrites = promise == Capability.WRITES;
      claims.add(prediction(
          promise,
          "a roll",
          List.of(),
          guarantee,
          true,
          true,
          isWrites
              ? "longest wait 412 ms"
              : promise == Capability.READS ? "read on" : "made in 0.1 s"));
      for (String pod : THREE_PODS) {
        claims.add(prediction(
            promise,
            pod + " is killed",
            List.of(pod),
            guarantee,
            true,
            true,
            isWrites
                ? "first acknowledgement after 9.1 s"
                : promise == Capability.READS ? "first record after 9.2 s" : "made after 2.3 s"));
      }
      claims.add(prediction(
          promise,
          "kafka-1 and kafka-2 are killed",
          two,
          Optional.empty(),
          false,
          false,
          isWrites
              ? "nothing acknowledged in 18.0 s; 6 records given up"
              : promise == Capability.READS ? "nothing read in 18.0 s" : "not made in 18.0 s"));
    }
    claims.add(
        8,
        new Prediction(
            Capability.DURABILITY,
            "kafka-1 loses its disk",
            List.of("kafka-1"),
            Optional.of("durability: 1 node failure"),
            Optional.of(true),
            Optional.empty(),
            "not tried"));
    return claims;
  }

  private static Prediction prediction(
      Capability promise,
      String event,
      List<String> downPods,
      Optional<String> guarantee,
      boolean model,
      boolean observed,
      String measurement) {
    return new Prediction(
        promise,
        event,
        downPods,
        guarantee,
        Optional.of(model),
        Optional.of(observed),
        measurement);
  }

  private static Timeline timeline() {
    List<Span> spans = new ArrayList<>();
    addPodSpans(spans, "kafka-0", 3900, "S18100-19900-22800 K24400-34100-37300");
    addPodSpans(spans, "kafka-1", 4000, "S12200-14100-17000 K38100-47400-50900 K69000-86000-89800");
    addPodSpans(spans, "kafka-2", 3800, "S6100-8200-11100 K51700-60800-63900 K69000-87000-91500");
    List<LeaderChange> leaders = List.of(
        new LeaderChange(0, ""),
        new LeaderChange(2700, "kafka-0"),
        new LeaderChange(18_300, "kafka-2"),
        new LeaderChange(51_700, ""),
        new LeaderChange(53_900, "kafka-1"),
        new LeaderChange(69_000, ""),
        new LeaderChange(89_000, "kafka-0"));
    return new Timeline(spans, leaders, partitions(), latencies(), marks());
  }

  /**
   * Adds a pod's state spans for a space-separated list of outages such as {@code S100-200-300}.
   * Each outage starts with S (stopped) or K (killed), followed by the times at which the pod went
   * down, restarted and became ready.
   */
  private static void addPodSpans(List<Span> spans, String pod, long formed, String outages) {
    spans.add(new Span(pod, 0, formed, "starting"));
    long ready = formed;
    for (String absence : outages.split(" ")) {
      String[] times = absence.substring(1).split("-");
      long gone = Long.parseLong(times[0]);
      long started = Long.parseLong(times[1]);
      long back = Long.parseLong(times[2]);
      spans.add(new Span(pod, ready, gone, "ready"));
      spans.add(new Span(pod, gone, started, absence.startsWith("S") ? "stopping" : "down"));
      spans.add(new Span(pod, started, back, "starting"));
      ready = back;
    }
    spans.add(new Span(pod, ready, 94_860, "ready"));
  }

  private static List<PartitionChange> partitions() {
    List<PartitionChange> changes = new ArrayList<>();
    for (int partition = 0; partition < 4; partition++) {
      String name = partition < 3 ? "orders-" + partition : "audit-0";
      String first = THREE_PODS.get(partition % 3);
      String second = THREE_PODS.get((partition + 1) % 3);
      String third = THREE_PODS.get((partition + 2) % 3);
      changes.add(new PartitionChange(4700, name, first, List.of(first, second, third)));
      changes.add(new PartitionChange(
          6300, name, first.equals("kafka-2") ? second : first, List.of("kafka-0", "kafka-1")));
      changes.add(new PartitionChange(11_500, name, first, THREE_PODS));
      changes.add(new PartitionChange(
          12_400, name, first.equals("kafka-1") ? second : first, List.of("kafka-0", "kafka-2")));
      changes.add(new PartitionChange(17_500, name, first, THREE_PODS));
      changes.add(new PartitionChange(
          18_300, name, first.equals("kafka-0") ? second : first, List.of("kafka-1", "kafka-2")));
      changes.add(new PartitionChange(23_300, name, first, THREE_PODS));
      changes.add(new PartitionChange(
          33_500, name, first.equals("kafka-0") ? second : first, List.of("kafka-1", "kafka-2")));
      changes.add(new PartitionChange(37_900, name, first, THREE_PODS));
      changes.add(new PartitionChange(
          47_200, name, first.equals("kafka-1") ? second : first, List.of("kafka-0", "kafka-2")));
      changes.add(new PartitionChange(51_300, name, first, THREE_PODS));
      changes.add(new PartitionChange(
          60_700, name, first.equals("kafka-2") ? second : first, List.of("kafka-0", "kafka-1")));
      changes.add(new PartitionChange(64_100, name, first, THREE_PODS));
      boolean isLed = first.equals("kafka-0");
      changes.add(new PartitionChange(
          71_000, name, isLed ? first : "", isLed ? List.of("kafka-0") : List.of()));
      changes.add(new PartitionChange(90_000, name, "kafka-0", List.of("kafka-0", "kafka-1")));
      changes.add(new PartitionChange(91_800, name, first, THREE_PODS));
    }
    return changes;
  }

  private static List<LatencyBucket> latencies() {
    long[][] stalls = {
      {6200, 6510},
      {12_300, 12_712},
      {18_200, 18_530},
      {24_400, 33_520},
      {38_100, 47_230},
      {51_700, 60_780},
      {69_060, 90_300}
    };
    List<LatencyBucket> buckets = new ArrayList<>();
    for (long at = 5000; at < 94_500; at += 250) {
      int count = 45 + (int) (at / 250 * 31 % 11);
      long worst = 4 + at / 250 * 37 % 23;
      int failed = 0;
      for (long[] stall : stalls) {
        long longest = stall[1] - stall[0];
        if (at >= stall[0] && at + 250 <= stall[1]) {
          count = longest < 10_000 ? 14 : 0;
          failed = at == 87_000 ? 6 : 0;
        } else if (at < stall[1] && at + 250 > stall[1]) {
          count = (int) Math.min(900, 50 + longest / 12);
          worst = longest;
        }
      }
      buckets.add(new LatencyBucket(at, count, count == 0 ? 0 : worst, failed));
    }
    return buckets;
  }

  private static List<ActionMarker> marks() {
    return List.of(
        new ActionMarker(0, "form"),
        new ActionMarker(5720, "roll"),
        new ActionMarker(6100, "kafka-2 is stopped"),
        new ActionMarker(8200, "kafka-2 is started"),
        new ActionMarker(12_200, "kafka-1 is stopped"),
        new ActionMarker(14_100, "kafka-1 is started"),
        new ActionMarker(18_100, "kafka-0 is stopped"),
        new ActionMarker(19_900, "kafka-0 is started"),
        new ActionMarker(24_400, "kafka-0 is killed"),
        new ActionMarker(34_100, "kafka-0 is started"),
        new ActionMarker(38_100, "kafka-1 is killed"),
        new ActionMarker(47_400, "kafka-1 is started"),
        new ActionMarker(51_700, "kafka-2, which leads, is killed"),
        new ActionMarker(60_800, "kafka-2 is started"),
        new ActionMarker(69_000, "kafka-1 and kafka-2 are killed"),
        new ActionMarker(86_000, "kafka-1 is started"),
        new ActionMarker(87_000, "kafka-2 is started"),
        new ActionMarker(92_400, "every record is read"));
  }

  private static List<LocalChange> localChanges() {
    String listeners = "PLAINTEXT://:9092,CONTROLLER://:9093";
    return List.of(
        new LocalChange(
            THREE_PODS,
            "listeners",
            listeners,
            "PLAINTEXT://127.77.1.1:9092,CONTROLLER://127.77.1.1:9093",
            "each pod has a loopback address of its own"),
        new LocalChange(
            THREE_PODS,
            "log.dirs",
            "/var/lib/kafka/data/kraft",
            "pods/kafka-0/data/kraft",
            "directories of this machine"),
        new LocalChange(
            THREE_PODS, "heap", "-Xms1g -Xmx1g", "-Xms64m -Xmx192m", "the small profile"),
        new LocalChange(
            THREE_PODS,
            "log.cleaner.dedupe.buffer.size",
            "",
            "2097152",
            "the default takes more than the small heap"),
        new LocalChange(
            THREE_PODS,
            "names of pods and Services",
            "cluster DNS",
            "a hosts file",
            "there is no cluster DNS"),
        new LocalChange(
            THREE_PODS, "minReadySeconds", "30", "2", "the drill is to end within two minutes"),
        new LocalChange(
            THREE_PODS,
            "period of the readiness probe",
            "10 s",
            "0.2 s",
            "the drill is to end within two minutes"));
  }
}
