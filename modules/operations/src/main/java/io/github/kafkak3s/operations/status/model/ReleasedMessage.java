package io.github.kafkak3s.operations.status.model;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps the sentences of released jars and start scripts to codes. No other class knows their
 * wording. Running clusters keep these programs, because replacing {@code node.jar} restarts every
 * pod. Newer programs put codes in their reports instead.
 */
public enum ReleasedMessage {
  /** The format container has found an empty disk. Group: the sentence. */
  EMPTY_DISK("(\\S+ (?:has an empty disk|may format its disk|cannot form a new cluster).*)"),
  /** A controller with an empty disk waits for a quorum leader. */
  WAITING_FOR_LEADER("has an empty disk, and waits until the others have a leader"),
  /** The format container refuses to start a new cluster. */
  CANNOT_FORM_CLUSTER(" cannot form a new cluster"),
  /** The format policy forbids formatting an empty metadata disk. */
  FORMATTING_FORBIDDEN("has an empty metadata disk"),
  /** A pod without the agent has found the marker of a hold on its disk. */
  HELD_WITHOUT_AGENT("The agent was holding \\S+ back"),

  /** The disk has records in another directory. Group: the path. */
  DISK_OF_OTHER_INSTALLATION("has a disk with records of another installation: (\\S+)\\. "),
  /** The readiness probe waits for replicas. Group: the partition count. */
  CATCHING_UP("\\S+ copies ([0-9]+ of [0-9]+ partitions)"),
  /** The readiness probe waits for the repair of a replica. Group: the partition. */
  REPAIRING("\\S+ repairs its replica of ([\\w.-]+-[0-9]+)"),
  /** The readiness probe cannot query Kafka. Group: the error. */
  NO_RESPONSE("(?s)(?:does not respond(?: to kafka-topics\\.|:)|are unknown:)\\s*(.*)"),
  /** The query of the readiness probe has timed out. */
  PROBE_QUERY_TIMEOUT("does not respond to kafka-topics\\.\\s*$"),
  /** The agent has shut down a broker whose disk hangs. Group: the pod. */
  DISK_HUNG("Shutting down because the disk of (\\S+) has not completed a write"),
  /** The agent's test write has failed at the start of the container. */
  DISK_UNWRITABLE("\\S+ cannot write to its disk: "),
  /** A broker has left ISRs. Groups: the pod and the partition count. */
  OUT_OF_SYNC("(\\S+) has fallen out of sync on (\\d+ of \\d+ partitions)"),
  /** A broker is fenced. Group: the pod. */
  FENCED("(\\S+) is fenced by the controller"),
  /** A Kafka node lags behind the metadata log. Group: the pod. */
  BEHIND_METADATA_LOG("(\\S+) has not caught up with the metadata log"),
  /** The readiness probe has found a metadata log that no longer grows. Group: the pod. */
  STALE_METADATA("(\\S+) has stored no metadata for \\d+ seconds"),

  /** The readiness probe has found a log directory without a recent checkpoint. Group: the pod. */
  STALE_CHECKPOINT("(\\S+) has written no checkpoint for \\d+ seconds"),

  /** The readiness probe has found that the clock has stepped back. Group: the seconds. */
  FROZEN_TIMERS("Kafka's timers are frozen for (\\d{1,12}) seconds"),

  /** A broker with an empty disk waits until its start cannot erase other replicas. */
  WAITING_FOR_BROKERS("has an empty disk, and waits until (?:another broker|other brokers) "),

  /** A Kafka node cannot reach the active controller. Group: the pod. */
  CONTROLLER_UNREACHABLE("(\\S+) cannot reach the active controller"),
  /**
   * A pod has loaded or rejected a certificate. Groups: the components of {@link CertificateInUse}.
   */
  CERTIFICATE_STATE("(?m)^(\\S+) .*?certificate in ([^\\s:]+)"
      + "(?: is refused: (.*)\\. New connections|:) .*, valid from (\\S+) until (\\S+)$"),
  /** A starting pod cannot use its certificate files. */
  CERTIFICATE_REFUSED("The certificate in \\S+ is refused: "),
  /** The reason for refusing a private key. */
  KEY_NOT_PKCS8("tls\\.key is not a PKCS#8 key"),
  /** A pod has loaded another CA. Group: the time. */
  CA_CHANGED("(?m)^(\\S+) The CA in \\S+ changed\\b"),
  /** The provisioner has changed a password. Group: the user. */
  PASSWORD_SET("^set the password of user (\\S+)$"),
  /** A batch of partition moves has been running for several minutes. */
  SLOW_BATCH("still copying "),
  /** The line that older provisioners print after the actual error. */
  NOTHING_CHANGED("^Nothing was changed\\.");

  private final Pattern pattern;

  ReleasedMessage(String regex) {
    pattern = Pattern.compile(regex);
  }

  public Pattern pattern() {
    return pattern;
  }

  public boolean appearsIn(String text) {
    return pattern.matcher(text).find();
  }

  public Stream<MatchResult> findAll(String text) {
    return pattern.matcher(text).results();
  }

  /** Returns the first group of this message, or empty if the text does not contain the message. */
  public Optional<String> valueIn(String text) {
    return findAll(text).findFirst().map(match -> match.group(1));
  }
}
