package io.github.kafkak3s.restarter;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Polls the Kafka pods and carries out each {@link UpdateStep}. The last log line is also written
 * to a status file, which the readiness probe compares with {@value #UP_TO_DATE}.
 */
public final class Restarter {
  static final String UP_TO_DATE = "All pods are up to date.";

  /** The StatefulSet annotation that identifies the generated spec. */
  private static final String ROLLOUT_ANNOTATION = "kafka-k3s/rollout";

  private static final Path SERVICE_ACCOUNT =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  private static final long UPDATING_POLL_MILLIS = 2_000;

  /** The interval between updates. A commit does not wait for it, since it starts a new pod. */
  private static final long IDLE_POLL_MILLIS = 15_000;

  private final KubernetesApi api;
  private final Map<String, String> rollouts;
  private final CertificateRenewals renewals;
  private final Path statusFile;
  private final PrintStream log;
  private String status = "";
  private boolean hasFinished;

  /**
   * Creates a restarter.
   *
   * @param rollouts the expected rollout annotation by StatefulSet name, in restart order
   */
  Restarter(
      KubernetesApi api,
      Map<String, String> rollouts,
      List<WatchedSecret> secrets,
      Path statusFile,
      PrintStream log) {
    this.api = api;
    this.rollouts = rollouts;
    this.renewals = new CertificateRenewals(secrets, this::logAboveStatus);
    this.statusFile = statusFile;
    this.log = log;
  }

  /**
   * Runs until the pod is stopped. The environment variables {@code JOB_SELECTOR} and
   * {@code BROKER_PVCS} turn on the check for {@link StuckJobs}, and {@code TLS_SECRETS} lists each
   * {@link WatchedSecret}.
   *
   * @param arguments the status file, then {@code <StatefulSet>=<rollout annotation>} for each pool
   */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> rollouts = new LinkedHashMap<>();
    for (String argument : List.of(arguments).subList(1, arguments.length)) {
      String[] parts = argument.split("=", 2);
      if (parts.length != 2) {
        throw new IllegalArgumentException("Expected <StatefulSet>=<hash>, but got " + argument);
      }
      rollouts.put(parts[0], parts[1]);
    }
    String host = System.getenv("KUBERNETES_SERVICE_HOST");
    int port = Integer.parseInt(System.getenv("KUBERNETES_SERVICE_PORT"));
    // This constructor adds the brackets that an IPv6 address needs.
    URI server = new URI("https", null, host, port, null, null, null);
    KubernetesApi api = new KubernetesApi(server, SERVICE_ACCOUNT);
    List<WatchedSecret> secrets =
        WatchedSecret.parseAll(System.getenv().getOrDefault("TLS_SECRETS", ""));
    Restarter restarter = new Restarter(api, rollouts, secrets, Path.of(arguments[0]), System.out);
    Optional<StuckJobs> jobs = Optional.ofNullable(System.getenv("JOB_SELECTOR"))
        .map(selector -> new StuckJobs(
            api,
            selector,
            List.of(System.getenv("BROKER_PVCS").split(",")),
            restarter::logAboveStatus));
    if (!rollouts.isEmpty()) {
      restarter.report("Reading the StatefulSets " + String.join(", ", rollouts.keySet()) + ".");
    }
    while (true) {
      restarter.poll(Instant.now());
      jobs.ifPresent(each -> each.poll(Instant.now()));
      Thread.sleep(restarter.status.equals(UP_TO_DATE) ? IDLE_POLL_MILLIS : UPDATING_POLL_MILLIS);
    }
  }

  /**
   * Takes the next step of the update, if there is one. A failed API request is only reported,
   * because the next poll repeats it.
   *
   * @throws IOException if the status file cannot be written
   */
  void poll(Instant now) throws IOException {
    String message;
    try {
      message = advance(now);
    } catch (ApiException e) {
      message = e.getMessage();
    }
    report(message);
  }

  private String advance(Instant now) throws ApiException {
    List<KafkaPod> pods = new ArrayList<>();
    for (Map.Entry<String, String> rollout : rollouts.entrySet()) {
      String name = rollout.getKey();
      JsonNode set = api.getStatefulSet(name);
      Optional<String> reason = reasonToWaitFor(set, rollout.getValue());
      if (reason.isPresent()) {
        return "Waiting for the StatefulSet " + name + ", which " + reason.get() + ".";
      }
      for (int ordinal = set.at("/spec/replicas").asInt() - 1; ordinal >= 0; ordinal--) {
        String pod = name + "-" + ordinal;
        pods.add(new KafkaPod(pod, api.getPod(pod), set, now));
      }
    }
    // An update loads the certificates as well.
    Optional<UpdateStep> renewal = pods.stream().anyMatch(KafkaPod::isOutdated)
        ? Optional.empty()
        : renewals.nextStep(pods, now);
    if (renewal.isPresent()) {
      hasFinished = false;
      return carryOut(renewal.get());
    }
    // A pod that fails after the update has finished is not a concern of the restarter.
    hasFinished = pods.stream().noneMatch(KafkaPod::isOutdated)
        && (hasFinished || pods.stream().allMatch(KafkaPod::isAvailable));
    return hasFinished ? UP_TO_DATE : carryOut(UpdateStep.next(pods));
  }

  /**
   * Returns why a StatefulSet's pods cannot be judged yet. The objects of a commit are applied one
   * by one, so a restarter can see the StatefulSets of an earlier or a later commit.
   */
  private static Optional<String> reasonToWaitFor(JsonNode set, String rollout) {
    if (set.isMissingNode()) {
      return Optional.of("does not exist");
    }
    if (!set.at("/metadata/annotations").path(ROLLOUT_ANNOTATION).asText().equals(rollout)) {
      return Optional.of("is from another commit than the restarter");
    }
    if (set.at("/status/observedGeneration").asLong()
        < set.at("/metadata/generation").asLong()) {
      return Optional.of("Kubernetes has not processed yet");
    }
    return set.at("/status/replicas").asInt() > set.at("/spec/replicas").asInt()
        ? Optional.of("is removing pods")
        : Optional.empty();
  }

  private String carryOut(UpdateStep step) throws ApiException {
    for (KafkaPod pod : step.podsToDelete()) {
      api.deletePod(pod);
    }
    if (step.podToEvict().isPresent()) {
      KafkaPod pod = step.podToEvict().get();
      Optional<String> refusal = api.evictPod(pod);
      if (refusal.isPresent()) {
        return "Waiting for permission to evict " + pod.name() + ": " + refusal.get();
      }
    }
    return step.message();
  }

  /**
   * Logs a line, and repeats the status, which users and {@code status} expect in the last line.
   */
  private void logAboveStatus(String line) {
    log.println(line);
    log.println(status);
  }

  private void report(String message) throws IOException {
    String line = message.replaceAll("\\s+", " ");
    if (!line.equals(status)) {
      log.println(line);
      Path next = statusFile.resolveSibling(statusFile.getFileName() + ".next");
      Files.writeString(next, line + "\n");
      Files.move(next, statusFile, StandardCopyOption.ATOMIC_MOVE);
      status = line;
    }
  }
}
