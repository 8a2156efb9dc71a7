package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.SystemError;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The errors with which the JVM or Kafka exits, other than disk, connection and config errors. */
final class StartupErrors {

  static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      // A memory limit ends in an OOM kill, not in the failure of an allocation below a megabyte.
      KnownError.of(
          "OutOfMemoryError: Map failed|Native memory allocation \\(\\w+\\) failed to \\w+ [0-9]{1,6} bytes",
          (error, match) -> Problem.error(
                  "Kafka maps more files into memory than its Kubernetes node allows"
                      + " (vm.max_map_count)")
              .withHelp(
                  "on " + error.nodeName()
                      + ", run sysctl -w vm.max_map_count=1048576. To keep the value after"
                      + " a reboot, add it to /etc/sysctl.d",
                  "each segment needs a mapping, so also check for topics with a small segment.ms or segment.bytes")),
      KnownError.of(
          "OutOfMemoryError: (Java heap space|GC overhead)|OutOfMemoryError$",
          (error, match) -> outOfHeap(error)),
      KnownError.of(
          "insufficient memory for the Java|Native memory allocation|Could not reserve enough space|"
              + SystemError.NO_MEMORY.regex(),
          (error, match) -> Problem.error(
                  "The JVM cannot allocate its heap, because the memory limit is too low")
              .withHelp(error.heapHelp())
              .withRule("KK7010")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "exec format error",
          (error, match) -> Problem.error(
                  "The image was built for a different CPU architecture than the Kubernetes"
                      + " node has")
              .withHelp("use an image for the architecture of the node, or select other nodes with"
                  + " nodeSelector")
              .withRule("KK4014")
              .withTraits(Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "CLUSTER_ID( is required|\\] FAILED)",
          (error, match) -> Problem.error("The image needs a cluster id, but CLUSTER_ID is not set")
              .withHelp("set CLUSTER_ID. If the disks hold records, use the cluster.id in their"
                  + " meta.properties")
              .withRule("KK4002")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING)),
      KnownError.of(
          "(?:^|: )Path (\\S+) does not exist",
          (error, match) -> Problem.error("Kafka's configuration refers to " + match.group(1)
                  + ", but the pod has no volume there. The pod was created before that mount"
                  + " was added")
              .withHelp(error.deletionAdvice())
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "JwtValidator .* on configure\\(\\): (java|org\\.jose4j)|initializing the"
              + " VerificationKeyResolver",
          (error, match) -> Problem.error(
                  "Kafka cannot start, because it needs the signing keys of the OAuth"
                      + " provider, which does not respond")
              .withHelp("start the OAuth provider whose URL is in"
                  + " sasl.oauthbearer.jwks.endpoint.url. The pods then start by themselves")),
      KnownError.of(
          "Expected to be Follower, but the current state is Unattached.*voters=\\[\\]",
          (error, match) -> Problem.error(
                  "A new Kafka node restarted before the quorum became dynamic. Because of a"
                      + " Kafka bug, it cannot follow the current quorum leader")
              .withHelp("trigger a leader election by following docs/troubleshooting.md,"
                  + " \"If a new node keeps crashing\"")),
      KnownError.of(
          "Failed to acquire lock",
          (error, match) -> Problem.error("Another Kafka process uses the same log directory")
              .withHelp(
                  "stop the other process, and give each pod its own volume. Do not delete the"
                      + " .lock file, because two processes would corrupt the records")
              .withRule("KK6009")),
      KnownError.of(
          "Unresolved address|" + SystemError.ADDRESS_NOT_AVAILABLE.regex(),
          (error, match) -> Problem.error(
                  "A listener binds to an address that the pod does not have")
              .withHelp(error.advice().correctSetting())
              .withRule("KK5012")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING)),
      KnownError.of(
          SystemError.ADDRESS_IN_USE.regex() + "|must have a different port",
          (error, match) -> Problem.error(error.defaultCause())
              .withHelp(error.advice().correctSetting())
              .withRule("KK5012")
              .withQuotedValues(error.defaultCause())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING)),
      KnownError.of(
          "Can't read version \\d+ of|MetadataParseException|metadata.version.*(not"
              + " supported|[Uu]nsupported|[Uu]nknown)|No MetadataVersion|does not"
              + " support.*metadata.version|[Ff]eature level.*not.*support",
          (error, match) -> Problem.error(
                  "This Kafka release is older than the metadata version of the cluster")
              .withHelp("deploy the newer Kafka release again, because the metadata version cannot"
                  + " be lowered")
              .withRule("KK9511")),
      KnownError.of(
          "lost\\+found",
          (error, match) -> Problem.error(
                  "log.dirs is the root of a volume, and Kafka mistakes the directory"
                      + " lost+found for a partition")
              .withHelp(
                  "if the volume holds records, keep log.dirs as it is, and remove the empty"
                      + " directory with rmdir lost+found",
                  "if the volume is new, set log.dirs to a subdirectory of the mount")
              .withRule("KK6003"))));

  private StartupErrors() {}

  static Problem outOfHeap(ErrorContext error) {
    Problem problem = error.helperMemory().isPresent()
        ? Problem.error("Container \"" + error.container() + "\" ran out of heap memory")
            .withHelp(error.heapHelp())
        : Problem.error("Kafka ran out of heap memory")
            .withHelp(
                "stop any application that leaks connections or keeps creating producers. Kafka remembers each producer for a day, also after a restart (docs/faulty-clients.md)",
                error
                    .advice()
                    .edit(
                        "raise the node pool's memory limit, and its heap size if you have set one,",
                        "raise the heap size and the memory limit"));
    return problem.withRule("KK7010").withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }
}
