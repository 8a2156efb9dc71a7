package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.PodResources;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An error message about a pod, with the facts that its explanation can refer to.
 *
 * @param container the container name; empty if the message is about the pod itself
 * @param defaultCause the cause to report if the known error has no wording of its own
 */
public record ErrorContext(
    StatusContext context, PodState pod, String container, String message, String defaultCause) {
  public ErrorContext(StatusContext context, PodState pod, String container, String message) {
    this(context, pod, container, message, message);
  }

  /** Returns the problem of the first entry that matches the message. */
  public Optional<Problem> explainWith(ErrorTable<ErrorContext> table) {
    return table.match(message, this);
  }

  /** Returns the problem of a JVM that has exited because its heap was full. */
  public Problem explainFullHeap() {
    return StartupErrors.outOfHeap(this);
  }

  public Advice advice() {
    return new Advice(context);
  }

  Optional<HelperMemory> helperMemory() {
    return HelperMemory.of(context, pod, container);
  }

  /** Returns how to change the heap of the container that has failed. */
  String heapHelp() {
    return helperMemory()
        .map(HelperMemory::raiseHeap)
        .orElseGet(() -> advice()
            .correct(
                "the node pool's heap size and memory limit",
                "the heap size and the memory limit"));
  }

  public String kubectl(String arguments) {
    return context.kubectlCommand(arguments);
  }

  String unwritablePath() {
    return dataPaths().findPathOnRootFileSystem().orElseThrow();
  }

  public String nodeName() {
    return context.nodeOf(pod).orElse("<node>");
  }

  String nodeAsSubject() {
    return context.nodeOf(pod).map("Node "::concat).orElse("The node");
  }

  String deletionAdvice() {
    return new PodDeletion(context).safeDeletionAdvice(List.of(pod));
  }

  /** Returns the step after the repair of a disk. A new pod does not remount a local volume. */
  String remountAdvice() {
    String remount = "if the file system has shut down or is read-only, unmount and mount it";
    return new PodDeletion(context)
        .findObstacleToReboot(nodeName())
        .map(obstacle -> remount + ". Do not reboot " + nodeName() + " now, because " + obstacle)
        .orElse(remount + ", or reboot " + nodeName() + ". Kafka then starts by itself");
  }

  int replicas() {
    return context.committed().owner(pod).map(Workload::replicas).orElse(1);
  }

  /** Returns where the pod gets its tolerations from. Only Kafka pods have a field for them. */
  String tolerationAdvice() {
    return advice().edit(editForToleration(), "add it to the tolerations of the pods");
  }

  private String editForToleration() {
    if (context.committed().isKafkaPod(pod.name())) {
      return "add it to the node pool's tolerations";
    }
    return "add it to the tolerations of the first pool with brokers. If that pool has it already, add it to "
        + context.committed().owner(pod).map(Workload::displayName).orElse("the pod's workload")
        + " with spec.patches";
  }

  String cordonedNodeArguments() {
    return cordonedNodes().isEmpty() ? "<node>" : String.join(" ", cordonedNodes());
  }

  String cordonedNodesWithVerb() {
    return NameLists.nodesWithVerb(cordonedNodes(), "is", "are");
  }

  /**
   * Returns whether another Kafka pod runs with the current manifests, so their cluster id matches
   * its disk.
   */
  boolean peersUseCommittedClusterId() {
    return hasWorkingPeer();
  }

  /**
   * Returns whether another pod of the workload runs with the current manifests, so its node id
   * matches its disk.
   */
  boolean poolUsesCommittedNodeIds() {
    return hasCurrentPeer(
        other -> context.workloadOf(pod).filter(other::isOwnedBy).isPresent());
  }

  /**
   * Returns whether the pod is down because a process has ended itself, rather than been killed.
   */
  boolean hasExitedWithError() {
    return !pod.isServing()
        && pod.containers().stream()
            .flatMap(each -> each.failure().stream())
            .anyMatch(end -> end.exitCode() == 1);
  }

  DataPaths dataPaths() {
    return new DataPaths(pod, context.committed().node(pod.name()), message);
  }

  /** Returns whether another Kafka pod serves with the current manifests. */
  boolean hasWorkingPeer() {
    return hasCurrentPeer(other -> true);
  }

  /** Returns whether another matching Kafka pod is serving with the current revision. */
  private boolean hasCurrentPeer(Predicate<PodState> filter) {
    return context.kafkaPods(filter).stream()
        .anyMatch(other -> !other.equals(pod)
            && other.isServing()
            && context.workloadOf(other).filter(other::hasOldRevision).isEmpty());
  }

  /** Returns the change that gives the pod the node id that its disk stores. */
  String nodeIdAdvice(String storedId) {
    int first = Digits.parseOrMinusOne(storedId, 9) - pod.ordinal();
    return context.committed().isGenerated() && first < 0
        ? "bind its volume to the pod that has the node id " + storedId
            + " (docs/taking-over-disks.md)"
        : advice()
            .editAndAccept(
                "KK9503",
                "set the node pool's firstNodeId to " + first,
                "set node.id of " + pod.name() + " to " + storedId);
  }

  /** Returns the cordoned Kubernetes nodes among those that can access the pod's volume. */
  private List<String> cordonedNodes() {
    Optional<String> own = context.nodeOf(pod);
    return context.nodes().cordonedNodeNames().stream()
        .filter(node -> own.orElse(node).equals(node))
        .toList();
  }

  /**
   * Describes where a container's file is stored on the Kubernetes node. Users need that path
   * because {@code kubectl exec} works only in a running container.
   */
  String describeFileOnNode(String file) {
    String node = context.nodeOf(pod).map("node "::concat).orElse("its node");
    List<Container.Mount> mounts = context
        .committed()
        .node(pod.name())
        .map(each -> each.container().mounts())
        .orElse(List.of());
    for (Container.Mount mount : mounts) {
      Optional<String> directory = context
          .live()
          .find("PersistentVolumeClaim", mount.volume() + "-" + pod.name())
          .flatMap(context.nodes()::hostDirectoryOfPvc);
      if (file.startsWith(mount.path() + "/") && directory.isPresent()) {
        return directory.get() + file.substring(mount.path().length()) + " on " + node;
      }
    }
    return "the damaged file in the volume of " + pod.name() + " on " + node;
  }

  String image() {
    return pod.containers().stream()
        .filter(each -> each.name().equals(container))
        .map(each -> each.node().textAt("image"))
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the name of the committed setting that contains a value, in parentheses, or an empty
   * string.
   */
  String describeSettingContaining(String value) {
    return context.committed().nodes().stream()
        .flatMap(node -> node.declaredConfig().allProperties().stream())
        .filter(fact -> fact.rawValue().contains(value))
        .map(NodeProperty::name)
        .findFirst()
        .map(name -> " (" + name + ")")
        .orElse("");
  }

  /** Describes the Secret keys that Kafka reads, either through a config provider or as files. */
  String describeSecretKeys() {
    Map<String, Set<String>> keys = new TreeMap<>();
    List<YamlNode> volumes = pod.object().node().itemsAt("spec", "volumes");
    context.committed().node(pod.name()).ifPresent(node -> {
      for (Container.Mount mount : node.container().mounts()) {
        Pattern file = Pattern.compile(Pattern.quote(mount.path()) + "[/:]([\\w.-]+)");
        volumes.stream()
            .filter(each -> each.textAt("name").equals(mount.volume()))
            .map(each -> each.textAt("secret", "secretName"))
            .filter(name -> !name.isEmpty())
            .forEach(name -> node.declaredConfig().allProperties().stream()
                .flatMap(option -> file.matcher(option.rawValue()).results())
                .forEach(
                    key -> keys.computeIfAbsent(name, each -> new TreeSet<>()).add(key.group(1))));
      }
    });
    return keys.entrySet().stream()
        .map(each -> "Kafka reads " + NameLists.joinNames(List.copyOf(each.getValue()))
            + " from Secret " + each.getKey() + ". To list its keys, run "
            + context.kubectlCommand("describe secret " + each.getKey()))
        .collect(Collectors.joining("\n"));
  }

  String smallerRequestAdvice() {
    return "to make Kafka request less instead, "
        + advice()
            .edit("lower the node pool's resource requests and heap size", "lower the requests");
  }

  String describeRequestAndCapacity(String resource) {
    return describeRequest(resource, "the largest node", context.nodes().maxAllocatable(resource));
  }

  /** Returns a sentence to append, which compares the pod's request with a Kubernetes node. */
  String describeRequest(String resource, String node, Optional<Quantity> allocatable) {
    return pod.object()
        .asWorkload()
        .flatMap(each -> PodResources.computeTotal(each, "requests", resource))
        .flatMap(each -> Quantity.parse(each.largestValueNode().textAt())
            .map(one -> new Quantity(each.amount(), one.form())))
        .map(wanted -> ". A pod requests " + wanted.toCanonicalForm()
            + allocatable
                .map(each -> ", and " + node + " has " + formatQuantity(each) + " in total")
                .orElse(""))
        .orElse("");
  }

  private static String formatQuantity(Quantity quantity) {
    return quantity.form() == Quantity.Form.BINARY
        ? quantity.mebibytes() + "Mi"
        : quantity.toCanonicalForm();
  }

  String registryCredentialsAdvice() {
    String create = context.kubectlCommand("create secret docker-registry %s --docker-server=…"
        + " --docker-username=… --docker-password=…");
    List<YamlNode> secrets = pod.object().node().itemsAt("spec", "imagePullSecrets");
    if (secrets.isEmpty()) {
      return Help.lines(
          "check the name of the image",
          "if the image is private, create a pull Secret: " + create.formatted("registry"),
          advice()
              .edit(
                  "add that Secret to spec.image.pullSecrets",
                  "add that Secret to the imagePullSecrets of the pods"));
    }
    String first = secrets.get(0).textAt("name");
    return Help.lines(
        "check the name of the image",
        "if the name is right, recreate Secret " + first + " with valid credentials: "
            + context.kubectlCommand("delete secret " + first) + "; " + create.formatted(first));
  }
}
