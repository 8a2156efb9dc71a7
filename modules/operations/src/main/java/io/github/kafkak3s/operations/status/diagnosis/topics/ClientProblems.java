package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.FailedHandshake;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.AuthorizerErrors;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.Access;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.DeclaredUsers;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.FailureLog.TimedMatch;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports clients that the brokers reject because of wrong security settings, missing ACLs or
 * invalid requests. The generated programs do not count as clients: the restarter ends its TLS
 * handshakes on purpose, and other checks report the failures of the other programs.
 */
public record ClientProblems(StatusContext context, DeclaredUsers users) {
  private static final int MIN_ATTEMPTS = 3;
  private static final Duration LOOKBACK = Duration.ofMinutes(10);

  /**
   * Matches a broker's log message about a wrong password. In this pattern and the next, group 1 is
   * the client address.
   */
  private static final Pattern WRONG_PASSWORD_MESSAGE = Pattern.compile("Failed authentication with"
      + " [^/ ]*/(\\S+) .*\\((Authentication failed.*(?:credentials|password).*)\\) \\(");

  private static final Pattern ACCESS_DENIED_MESSAGE = Pattern.compile(
      "Principal = .* is Denied operation = \\S+ from host = (\\S+) .*?(?= \\([\\w.]+\\)$|$)");

  /** The groups are the client address, the exception's message, and the size of the request. */
  private static final Pattern INVALID_REQUEST_MESSAGE = Pattern.compile(
      "Unexpected error from [^/ ]*/([^\\s;]+).*\\n.*(Invalid receive \\(size = (-?[0-9]{1,10}).*)");

  /** In this pattern and the next, the groups are the client address and the reason. */
  private static final Pattern FAILED_AUTHENTICATION_MESSAGE = Pattern.compile(
      "listenerType=BROKER.* Failed authentication with [^/ ]*/(\\S+) \\(channelId=\\S+ \\((.*)\\) \\(");

  private static final Pattern UNEXPECTED_REQUEST_MESSAGE = Pattern.compile(
      "Unexpected error from [^/ ]*/([^\\s;]+).*\\n.*InvalidRequestException: (.*)");

  /** Group 1 is the address and port of the listener that has accepted a connection. */
  private static final Pattern LISTENER_ADDRESS = Pattern.compile("channelId=([^-\\s]+)-");

  private static final Pattern PRINCIPAL = Pattern.compile("Principal = (.*?) is Denied");

  public List<Problem> findProblems() {
    return Stream.of(
            diagnoseRejectedClients(ACCESS_DENIED_MESSAGE, this::diagnoseMissingAcl),
            diagnoseRejectedClients(WRONG_PASSWORD_MESSAGE, this::diagnoseWrongPassword),
            diagnoseFailedHandshakes(),
            diagnoseInvalidRequests())
        .flatMap(Function.identity())
        .toList();
  }

  /** Skips handshakes between Kafka pods, which the checks of certificates explain. */
  private Stream<Problem> diagnoseFailedHandshakes() {
    return lastOfRepeatedAttempts((log, start) -> Stream.concat(
            log.matchesSince(start, FAILED_AUTHENTICATION_MESSAGE),
            log.exceptionMatchesSince(start, UNEXPECTED_REQUEST_MESSAGE)))
        .filter(last -> !PodState.names(context.kafkaPods()).contains(clientName(last)))
        .flatMap(
            last -> FailedHandshake.parse(last.match().group()).stream()
                .map(
                    failure -> Problem.warning(failure.cause())
                        .withPods(List.of(clientName(last)), "cannot connect")
                        .withEvidence(last.time(), last.match().group(2))
                        .withHelp(
                            failure.help(),
                            "give the client a whole file from its Secret, such as client.properties (docs/clients.md)")));
  }

  private Stream<Problem> diagnoseInvalidRequests() {
    return lastOfRepeatedAttempts(
            (log, start) -> log.exceptionMatchesSince(start, INVALID_REQUEST_MESSAGE))
        .map(last -> InvalidRequestMessages.forSize(
                (int) Long.parseLong(last.match().group(3)))
            .withPods(List.of(clientName(last)), "cannot use Kafka")
            .withEvidence(last.time(), last.match().group(2)));
  }

  /** Ignores single attempts, such as those of a port scanner, and clients that have stopped. */
  private Stream<TimedMatch> lastOfRepeatedAttempts(
      BiFunction<FailureLog, Instant, Stream<TimedMatch>> search) {
    return attemptsByClient(search)
        .filter(attempts -> attempts.size() >= MIN_ATTEMPTS && !hasStopped(attempts))
        .filter(attempts -> !mayBeFromReplacedRestarter(attempts))
        .map(attempts -> attempts.get(attempts.size() - 1));
  }

  /**
   * Returns whether attempts look like those of a restarter pod that an update has replaced. The
   * restarter makes one TLS handshake with each listener of a Kafka process, whereas a client
   * retries.
   */
  private boolean mayBeFromReplacedRestarter(List<TimedMatch> attempts) {
    long listeners = attempts.stream()
        .map(attempt -> attempt.match().group())
        .filter(line -> FailedHandshake.parse(line).equals(Optional.of(FailedHandshake.TLS)))
        .flatMap(line -> LISTENER_ADDRESS.matcher(line).results())
        .map(match -> match.group(1))
        .distinct()
        .count();
    return listeners == attempts.size()
        && findClientPod(attempts.get(0)).isEmpty()
        && context.committed().restartsAfterRenewal();
  }

  private boolean isFromGeneratedProgram(TimedMatch attempt) {
    return findClientPod(attempt)
        .filter(pod -> pod.object().isGenerated() && !context.committed().isKafkaPod(pod.name()))
        .isPresent();
  }

  /** Returns the recent log messages of each client address, oldest first. */
  private Stream<List<TimedMatch>> attemptsByClient(
      BiFunction<FailureLog, Instant, Stream<TimedMatch>> search) {
    return context.kafkaPods().stream()
        .flatMap(pod -> search.apply(context.log(pod), context.time().minus(LOOKBACK)))
        .sorted(Comparator.comparing(TimedMatch::time))
        .collect(
            Collectors.groupingBy(line -> line.match().group(1), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(attempts -> !isFromGeneratedProgram(attempts.get(0)));
  }

  /** Returns one problem per rejected client, based on its last attempt. */
  private Stream<Problem> diagnoseRejectedClients(
      Pattern logPattern, Function<List<TimedMatch>, Problem> problemFactory) {
    boolean isApplying = context
        .provisionerPods()
        .anyMatch(pod -> pod.phase().equals("Pending")
            && !pod.isFailing()
            && context.wasCreatedWithin(pod.object(), 10));
    return attemptsByClient((log, start) -> log.matchesSince(start, logPattern))
        .filter(attempts -> !hasRecovered(attempts))
        .map(problemFactory)
        .map(each -> isApplying
            ? each.withSeverity(Severity.INFO)
                .withHelp("wait, because the users and ACLs of kafka.yaml are still being applied")
            : each);
  }

  private Problem diagnoseMissingAcl(List<TimedMatch> attempts) {
    TimedMatch last = attempts.get(attempts.size() - 1);
    return diagnoseLockout(last.match().group())
        .orElseGet(() -> AuthorizerErrors.TABLE
            .match(last.match().group(), new Advice(context))
            .orElseThrow()
            .withSeverity(attempts.size() < MIN_ATTEMPTS ? Severity.WARNING : Severity.ERROR))
        .withPods(List.of(clientName(last)), "received an authorization error")
        .withEvidence(last.time(), last.match().group());
  }

  /** Advice to grant the access would change the user's declaration, which lifts its deny ACLs. */
  private Optional<Problem> diagnoseLockout(String logLine) {
    return PRINCIPAL
        .matcher(logLine)
        .results()
        .map(match -> match.group(1))
        .findFirst()
        .filter(this::hasUndeclaredDenyAcl)
        .map(
            principal -> Problem.warning("Kafka denies requests of user \""
                    + users.nameOf(principal) + "\", which has a deny ACL that was set by hand")
                .withHelp(
                    "find out why the ACL was set before you change this user. If the user is locked out on purpose, stop the client"));
  }

  private boolean hasUndeclaredDenyAcl(String principal) {
    Access declared = users.byPrincipal().get(principal);
    return declared != null
        && context
            .kafka()
            .users()
            .map(all -> all.get(principal))
            .orElse(Access.NONE)
            .aclsNotIn(declared)
            .stream()
            .anyMatch(Acl::isDenied);
  }

  private Problem diagnoseWrongPassword(List<TimedMatch> attempts) {
    TimedMatch last = attempts.get(attempts.size() - 1);
    Problem problem = Problem.warning("Kafka rejects the password of a client")
        .withSeverity(attempts.size() < MIN_ATTEMPTS ? Severity.INFO : Severity.WARNING)
        .withPods(
            List.of(clientName(last)),
            attempts.size() == 1 ? "could not connect" : "cannot connect")
        .withEvidence(last.time(), last.match().group(2))
        .withHelp(context.committed().provisioners().stream()
            .filter(each -> each.hasKind("Deployment"))
            .findFirst()
            .map(each -> Help.steps(List.of(
                passwordChangeStep(each), "restart the client with the password from the Secret")))
            .orElse("configure the client with the password that Kafka has for its user"));
    return findClientPod(last)
        .flatMap(pod -> helpAfterPasswordChange(pod, last.time()))
        .map(problem::withHelp)
        .orElse(problem);
  }

  /**
   * Returns the help message for a rejected client if the provisioner changed that user's password
   * in Kafka before the failed connection attempt.
   */
  private Optional<String> helpAfterPasswordChange(PodState client, Instant attempt) {
    String prefix = context.committed().userSecretPrefix();
    for (String secret : client.requiredObjects("Secret")) {
      Optional<Instant> set = secret.startsWith(prefix)
          ? lastPasswordChangeTime(secret.substring(prefix.length())).filter(attempt::isAfter)
          : Optional.empty();
      if (set.isPresent()) {
        String known = "the password in Secret " + secret + " was set in Kafka on "
            + Timestamps.format(set.get());
        return Optional.of(
            client.runningSince().filter(set.get()::isAfter).isPresent()
                ? "restart the client, because it started before " + known
                : "check which password the client uses, because " + known
                    + "\nthe Secret's client.properties may still have the old password. Create the"
                    + " whole Secret again with mvn kafka-k3s:secrets (docs/security.md, \"Change a"
                    + " password\")");
      }
    }
    return Optional.empty();
  }

  /** Returns when the provisioner's last run completed, if that run changed a user's password. */
  private Optional<Instant> lastPasswordChangeTime(String user) {
    return context
        .provisionerPods()
        .flatMap(pod -> pod.containers().stream()
            .filter(each ->
                context.log(pod, each, false).hasMessage(ReleasedMessage.PASSWORD_SET, user)))
        .flatMap(each ->
            each.currentTermination().flatMap(ContainerState.Termination::finishedAt).stream())
        .max(Comparator.naturalOrder());
  }

  /**
   * Returns whether the client has probably connected since it was last rejected. This is assumed
   * if the provisioner has completed since then, or if the client's next failed attempt is overdue.
   */
  private boolean hasRecovered(List<TimedMatch> attempts) {
    Instant last = attempts.get(attempts.size() - 1).time();
    boolean isApplied = context
        .provisionerPods()
        .flatMap(pod -> pod.containers().stream())
        .flatMap(each -> each.currentTermination().stream())
        .anyMatch(
            end -> !end.isFailure() && end.finishedAt().filter(last::isBefore).isPresent());
    // A provisioner that keeps running becomes ready when it has applied a commit.
    boolean becameReady = context
        .provisionerPods()
        .anyMatch(pod -> pod.readySince().filter(last::isBefore).isPresent());
    return isApplied || becameReady || hasStopped(attempts);
  }

  /**
   * Returns whether the client's next failed attempt is overdue. The expected delay is doubled to
   * allow for the back-off of a crashing pod.
   */
  private boolean hasStopped(List<TimedMatch> attempts) {
    Duration pause = Duration.ZERO;
    for (int i = 1; i < attempts.size(); i++) {
      Duration next =
          Duration.between(attempts.get(i - 1).time(), attempts.get(i).time());
      pause = next.compareTo(pause) > 0 ? next : pause;
    }
    Instant last = attempts.get(attempts.size() - 1).time();
    Instant expected = last.plus(pause.multipliedBy(2)).plusSeconds(60);
    return attempts.size() > 1 && expected.isBefore(context.time());
  }

  /** Returns the client's pod name, or its address if the pod is not in this namespace. */
  private String clientName(TimedMatch attempt) {
    return findClientPod(attempt)
        .map(PodState::name)
        .orElse("the client at " + attempt.match().group(1));
  }

  private Optional<PodState> findClientPod(TimedMatch attempt) {
    return context.live().pods().stream()
        .filter(pod -> pod.statusField("podIP").equals(attempt.match().group(1)))
        // A pod that has ended keeps its address in its status, although another pod may have it.
        .min(Comparator.comparing(PodState::hasEnded));
  }

  private String passwordChangeStep(K8sObject provisioner) {
    if (context.committed().hasContinuousProvisioner()) {
      return "if you changed the password in the Secret, wait up to three minutes until Kafka has it";
    }
    return "if you changed the password in the Secret, set it in Kafka by rerunning the"
        + " topic provisioner: " + new PodDeletion(context).restartCommand(provisioner);
  }
}
