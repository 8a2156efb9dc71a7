package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.PodResources;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the {@code {placeholders}} in {@code errors.yaml} for an error message about a pod.
 *
 * @param container the container name; empty if the message is about the pod itself
 */
record ErrorContext(StatusContext context, PodState pod, String container) {
  private static final Pattern VOLUME_AFFINITY_CONFLICT =
      Pattern.compile("volume node affinity conflict|PersistentVolume's node affinity");

  /**
   * Returns the known problem that matches an error message.
   *
   * @param source the component that produced the message, as a key in {@code errors.yaml}
   */
  Optional<Problem> matchKnownError(String source, String message) {
    return matchKnownError(source, message, message);
  }

  /**
   * Returns the known problem that matches an error message, using the last argument as the value
   * of the {@code message} placeholder.
   */
  Optional<Problem> matchKnownError(String source, String message, String messageText) {
    return KnownError.match(
        source,
        message,
        word -> word.equals("message") ? messageText : placeholderValue(word, message),
        condition -> holds(condition, message));
  }

  private boolean holds(ErrorCondition condition, String message) {
    return switch (condition) {
      case DATA_NOT_ON_WRITABLE_VOLUME ->
        dataPaths(message).namesLogDirectoryWithoutWritableVolume();
      case PATH_HOLDS_DATA -> dataPaths(message).namesData();
      case DIRECTORY_HOLDS_NO_DATA ->
        dataPaths(message).findPathOnRootFileSystem().isPresent();
      case PEERS_USE_COMMITTED_CLUSTER_ID -> hasCurrentPeer(other -> true);
      case POOL_USES_COMMITTED_NODE_IDS ->
        hasCurrentPeer(other -> context.workloadOf(pod).filter(other::isOwnedBy).isPresent());
    };
  }

  private DataPaths dataPaths(String message) {
    return new DataPaths(pod, context.committed().node(pod.name()), message);
  }

  /** Returns whether another matching Kafka pod is serving with the current revision. */
  private boolean hasCurrentPeer(Predicate<PodState> filter) {
    return context.kafkaPods(filter).stream()
        .anyMatch(other -> !other.equals(pod)
            && other.isServing()
            && context.workloadOf(other).filter(other::hasOldRevision).isEmpty());
  }

  /** Returns the change that gives the pod the node id that its disk stores. */
  private String nodeIdAdvice(String storedId) {
    int first = Digits.parseOrMinusOne(storedId, 9) - pod.ordinal();
    return context.committed().isGenerated() && first < 0
        ? "bind its volume to the pod that has the node id " + storedId
            + " (docs/taking-over-disks.md)"
        : context.placeholderValue("accept KK9503 set the node pool's firstNodeId to " + first
            + " | set node.id of " + pod.name() + " to " + storedId);
  }

  private String placeholderValue(String placeholder, String message) {
    int blank = placeholder.indexOf(' ');
    String argument = placeholder.substring(blank + 1);
    return switch (blank < 0 ? placeholder : placeholder.substring(0, blank)) {
      case "pod" -> pod.name();
      case "container" -> container;
      case "image" -> image();
      case "node" -> context.nodeOf(pod).orElse("<node>");
      case "Node" -> context.nodeOf(pod).map("Node "::concat).orElse("The node");
      case "delete" -> new PodDeletion(context).safeDeletionAdvice(List.of(pod));
      case "remount" ->
        Help.sentences(
            "the volume is mounted again only when the pod is recreated",
            new PodDeletion(context).safeDeletionAdvice(List.of(pod)));
      case "path" -> dataPaths(message).findPathOnRootFileSystem().orElseThrow();
      case "nodeId" -> nodeIdAdvice(argument);
      case "replicas" -> context.committed().owner(pod).map(Workload::replicas).orElse(1) + "";
      case "sizes" -> describeRequestAndCapacity(argument);
      case "other" -> extractNonAffinityReason(message);
      case "option" -> describeSettingContaining(argument);
      case "credentials" -> registryCredentialsAdvice();
      case "secret" -> describeSecretKeys();
      case "cordoned" -> cordonedNodes().isEmpty() ? "<node>" : String.join(" ", cordonedNodes());
      case "cordonedSubject" -> PlaceholderResolver.nodesWithVerb(cordonedNodes(), "is", "are");
      case "file" -> describeFileOnNode(argument);
      default -> context.placeholderValue(placeholder);
    };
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
  private String describeFileOnNode(String file) {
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
  private String describeSettingContaining(String value) {
    return context.committed().nodes().stream()
        .flatMap(node -> node.declaredConfig().allProperties().stream())
        .filter(fact -> fact.rawValue().contains(value))
        .map(NodeProperty::name)
        .findFirst()
        .map(name -> " (" + name + ")")
        .orElse("");
  }

  /**
   * Extracts the scheduler's reason for rejecting the Kubernetes node that has the pod's volume.
   * Ignores the volume affinity conflicts on other nodes.
   */
  private static String extractNonAffinityReason(String message) {
    return Stream.of(message.replaceFirst(".* nodes are available: ", "").split(", "))
        .filter(each -> !VOLUME_AFFINITY_CONFLICT.matcher(each).find())
        .map(each ->
            " (" + each.replaceFirst("^[0-9]+ (node\\(s\\) )?(had )?", "").replaceFirst("\\.$", "")
                + ")")
        .findFirst()
        .orElse("");
  }

  /** Describes the Secret keys that Kafka reads, either through a config provider or as files. */
  private String describeSecretKeys() {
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

  private String describeRequestAndCapacity(String resource) {
    Optional<Quantity> most = context.nodes().maxAllocatable(resource);
    return pod.object()
        .asWorkload()
        .flatMap(each -> PodResources.computeTotal(each, "requests", resource))
        .flatMap(each -> Quantity.parse(each.largestValueNode().textAt())
            .map(one -> new Quantity(each.amount(), one.form())))
        .map(wanted -> ". A pod requests " + wanted.toCanonicalForm()
            + most.map(each -> ", and the largest node has " + formatQuantity(each) + " in total")
                .orElse(""))
        .orElse("");
  }

  private static String formatQuantity(Quantity quantity) {
    return quantity.form() == Quantity.Form.BINARY
        ? quantity.mebibytes() + "Mi"
        : quantity.toCanonicalForm();
  }

  private String registryCredentialsAdvice() {
    String create = context.kubectlCommand("create secret docker-registry %s --docker-server=…"
        + " --docker-username=… --docker-password=…");
    List<YamlNode> secrets = pod.object().node().itemsAt("spec", "imagePullSecrets");
    if (secrets.isEmpty()) {
      return Help.lines(
          "check the name of the image",
          "if the image is private, create a pull Secret: " + create.formatted("registry"),
          context.placeholderValue(
              "edit add that Secret to spec.image.pullSecrets | add that Secret to the imagePullSecrets of the pods"));
    }
    String first = secrets.get(0).textAt("name");
    return Help.lines(
        "check the name of the image",
        "if the name is right, recreate Secret " + first + " with valid credentials: "
            + context.kubectlCommand("delete secret " + first) + "; " + create.formatted(first));
  }
}
