package io.github.kafkak3s.restarter;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the pods that present another certificate than their Secret holds, because Kafka reads its
 * certificates only at startup. The comparison depends on no clock and on no stored state.
 *
 * <p>A restart loads all Secrets of a pod. If the Secret of an external listener is wrong, that
 * locks out its clients, so the pod restarts only shortly before another certificate expires. With
 * any other wrong Secret, the pod could not return, so it never restarts.
 */
final class CertificateRenewals {
  private static final Duration MAX_TIME_BEFORE_EXPIRY = Duration.ofDays(3);

  private final List<WatchedSecret> secrets;
  private final Consumer<String> log;

  /** The last certificate of each Secret. */
  private final Map<WatchedSecret, X509Certificate> current = new HashMap<>();

  /**
   * The pods that existed when the restarter first saw the current certificate. A later pod can
   * differ only by having a newer certificate than the restarter's volume, so it is left alone.
   */
  private final Map<WatchedSecret, Set<String>> earlierPodUids = new HashMap<>();

  /**
   * The results by pod name and port. Kafka logs every handshake, so each process gets only one.
   */
  private final Map<String, Handshake> handshakes = new HashMap<>();

  /** The chain that one Kafka process presents; empty if the handshake has failed. */
  private static final class Handshake {
    final String process;
    final List<X509Certificate> chain;

    Handshake(String process, List<X509Certificate> chain) {
      this.process = process;
      this.chain = chain;
    }
  }

  CertificateRenewals(List<WatchedSecret> secrets, Consumer<String> log) {
    this.secrets = secrets;
    this.log = log;
  }

  /** Returns the next step, or empty if no pod is known to have an old certificate. */
  Optional<UpdateStep> nextStep(List<KafkaPod> pods, Instant now) {
    Map<KafkaPod, Instant> deadlines = new HashMap<>();
    Map<WatchedSecret, String> refusals = new LinkedHashMap<>();
    for (WatchedSecret secret : secrets) {
      try {
        findStalePods(secret, pods)
            .forEach((pod, old) ->
                deadlines.merge(pod, deadlineOf(old), BinaryOperator.minBy(Instant::compareTo)));
      } catch (IOException | GeneralSecurityException e) {
        refusals.put(
            secret,
            "Not restarting Kafka for the Secret " + secret.name() + ": " + e.getMessage() + ".");
      }
    }
    List<KafkaPod> due = new ArrayList<>();
    List<Instant> postponed = new ArrayList<>();
    for (KafkaPod pod : pods) {
      List<WatchedSecret> wrong = refusals.keySet().stream()
          .filter(secret -> secret.isUsedBy(pod))
          .collect(Collectors.toList());
      if (!deadlines.containsKey(pod)
          || !wrong.stream().allMatch(WatchedSecret::affectsOnlyExternalClients)) {
        continue;
      }
      if (wrong.isEmpty() || now.isAfter(deadlines.get(pod))) {
        due.add(pod);
      } else {
        postponed.add(deadlines.get(pod));
      }
    }
    if (!due.isEmpty()) {
      return Optional.of(UpdateStep.renew(pods, due));
    }
    return refusals.isEmpty()
        ? Optional.empty()
        : Optional.of(UpdateStep.waitFor(describe(refusals.values(), postponed)));
  }

  private static String describe(Collection<String> refusals, List<Instant> postponed) {
    // Each StatefulSet has its own entry for a Secret.
    String reasons = refusals.stream().distinct().collect(Collectors.joining(" "));
    if (postponed.isEmpty()) {
      return reasons;
    }
    return reasons + " Correct it before " + Collections.min(postponed)
        + ", when the pods must restart for another certificate, and will load this one too.";
  }

  /** Returns the time from which a pod can no longer wait to replace a certificate. */
  private static Instant deadlineOf(X509Certificate old) {
    Instant expiry = old.getNotAfter().toInstant();
    Duration tenth = Duration.between(old.getNotBefore().toInstant(), expiry).dividedBy(10);
    return expiry.minus(Collections.min(List.of(tenth, MAX_TIME_BEFORE_EXPIRY)));
  }

  /** Returns the old certificate of each pod that has yet to load a Secret. */
  private Map<KafkaPod, X509Certificate> findStalePods(WatchedSecret secret, List<KafkaPod> pods)
      throws IOException, GeneralSecurityException {
    if (!secret.exists()) {
      return Map.of();
    }
    X509Certificate certificate = secret.readChain().get(0);
    if (!certificate.equals(current.put(secret, certificate))) {
      earlierPodUids.put(secret, pods.stream().map(KafkaPod::uid).collect(Collectors.toSet()));
    }
    Map<KafkaPod, X509Certificate> stale = new HashMap<>();
    for (KafkaPod pod : pods) {
      if (secret.isUsedBy(pod)
          && pod.acceptsConnections()
          && earlierPodUids.get(secret).contains(pod.uid())) {
        List<X509Certificate> served = servedChain(pod, secret.port());
        if (!served.isEmpty() && !served.get(0).equals(certificate)) {
          secret.checkReplacementOf(served, pods.size() > 1);
          stale.put(pod, served.get(0));
        }
      }
    }
    return stale;
  }

  /** Repeats a failed handshake at the next call, and logs only the first failure. */
  private List<X509Certificate> servedChain(KafkaPod pod, int port) {
    String listener = pod.name() + ":" + port;
    Optional<Handshake> last = Optional.ofNullable(handshakes.get(listener))
        .filter(each -> each.process.equals(pod.processId()));
    if (last.isPresent() && !last.get().chain.isEmpty()) {
      return last.get().chain;
    }
    List<X509Certificate> chain = List.of();
    try {
      chain = ServedCertificate.fetch(pod.address(), port);
    } catch (IOException | GeneralSecurityException e) {
      if (last.isEmpty()) {
        log.accept("Cannot read the certificate of " + listener + " yet: " + e);
      }
    }
    handshakes.put(listener, new Handshake(pod.processId(), chain));
    return chain;
  }
}
