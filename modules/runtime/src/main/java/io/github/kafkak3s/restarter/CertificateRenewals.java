package io.github.kafkak3s.restarter;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the pods that present another certificate than their Secret holds, because Kafka reads its
 * certificates only at startup. The comparison depends on no clock and on no stored state.
 */
final class CertificateRenewals {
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
  Optional<UpdateStep> nextStep(List<KafkaPod> pods) {
    List<KafkaPod> stale = new ArrayList<>();
    for (WatchedSecret secret : secrets) {
      try {
        stale.addAll(findStalePods(secret, pods));
      } catch (IOException | GeneralSecurityException e) {
        return Optional.of(UpdateStep.waitFor(
            "Not restarting Kafka for the Secret " + secret.name() + ": " + e.getMessage() + "."));
      }
    }
    return stale.isEmpty()
        ? Optional.empty()
        : Optional.of(UpdateStep.renew(
            pods, pods.stream().filter(stale::contains).collect(Collectors.toList())));
  }

  private List<KafkaPod> findStalePods(WatchedSecret secret, List<KafkaPod> pods)
      throws IOException, GeneralSecurityException {
    if (!secret.exists()) {
      return List.of();
    }
    X509Certificate certificate = secret.readChain().get(0);
    if (!certificate.equals(current.put(secret, certificate))) {
      earlierPodUids.put(secret, pods.stream().map(KafkaPod::uid).collect(Collectors.toSet()));
    }
    List<KafkaPod> stale = new ArrayList<>();
    for (KafkaPod pod : pods) {
      if (secret.isUsedBy(pod)
          && pod.acceptsConnections()
          && earlierPodUids.get(secret).contains(pod.uid())) {
        List<X509Certificate> served = servedChain(pod, secret.port());
        if (!served.isEmpty() && !served.get(0).equals(certificate)) {
          secret.checkReplacementOf(served, pods.size() > 1);
          stale.add(pod);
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
