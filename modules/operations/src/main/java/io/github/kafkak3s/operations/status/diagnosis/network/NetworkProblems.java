package io.github.kafkak3s.operations.status.diagnosis.network;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator.PolicyDenial;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.diagnosis.pods.MissingObjectProblems;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports network problems between Kafka nodes, and between clients and brokers. */
public record NetworkProblems(StatusContext context) {
  private static final String KIND = "NetworkPolicy";

  /**
   * Reports a NetworkPolicy that blocks the traffic of unready pods, or the probes of the pod
   * network. A new policy does not affect established connections, so only starting pods fail,
   * including init containers that query other pods.
   */
  public Optional<Problem> diagnoseBlockingPolicy() {
    List<String> blocked = context.brokenLinks().stream()
        .filter(link -> link.state() != Link.State.LARGE_PACKETS_LOST)
        .map(link -> link.source().name())
        .toList();
    List<String> pods = context.podNames(pod -> blocked.contains(pod.name())
        || (!pod.isReady()
            && pod.containers().stream().anyMatch(each -> each.runningSince().isPresent())));
    if (pods.isEmpty()
        || (blocked.isEmpty()
            && context.live().ofKind(KIND).stream().allMatch(this::isCommitted))) {
      return Optional.empty();
    }
    NetworkPolicyEvaluator view = livePolicyView();
    for (KafkaNode node : view.bundle().firstNodePerWorkload()) {
      Optional<Problem> problem = view.findDnsDenial(node.workload())
          .map(block -> createBlockedTrafficProblem(block, "DNS (port 53)")
              .withPods(pods, "cannot resolve host names"))
          .or(() -> node.listeners().stream()
              .filter(node::isInterNodeListener)
              .map(listener -> listener.bindAddress().port())
              .flatMap(port -> view.bundle().kafkaWorkloads().stream()
                  .flatMap(source -> view.findDenial(source, node.workload(), port).stream())
                  .map(block -> createBlockedTrafficProblem(
                      block, "port " + port + " between the Kafka pods")))
              .map(each -> each.withPods(pods, "cannot connect to the other Kafka pods"))
              .findFirst());
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  private boolean isCommitted(K8sObject policy) {
    return context.committed().findObject(KIND, policy.name()).isPresent();
  }

  /**
   * Returns a view of the committed objects combined with the live NetworkPolicies and namespaces.
   */
  private NetworkPolicyEvaluator livePolicyView() {
    List<K8sObject> objects = new ArrayList<>(context.committed().bundle().set().objects());
    objects.removeIf(each -> each.hasKind(KIND) || each.hasKind("Namespace"));
    objects.addAll(context.live().ofKind(KIND));
    objects.addAll(context.nodes().objects().ofKind("Namespace"));
    // Add a placeholder namespace, which represents all namespaces that are not selected by name in
    // a NetworkPolicy.
    objects.add(parseObject("{apiVersion: v1, kind: Namespace, metadata: {name: '-'}}"));
    List<YamlNode> nodes = objects.stream().<YamlNode>map(K8sObject::node).toList();
    ManifestSet set = ManifestSet.of("", Map.of(), Map.of("", nodes));
    return new NetworkPolicyEvaluator(
        ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()));
  }

  public List<Problem> diagnoseBlockedClients() {
    List<Service> services =
        kafkaServices().filter(each -> !each.isHeadless() && !each.isExternal()).toList();
    if (context.live().ofKind(KIND).isEmpty()) {
      return List.of();
    }
    NetworkPolicyEvaluator view = livePolicyView();
    K8sObject stranger =
        parseObject("{kind: Pod, metadata: {namespace: '-'}, spec: {containers: []}}");
    boolean isClosed = services.stream()
        .anyMatch(each -> findBlockingPolicy(view, stranger, each)
            .or(() -> findPolicyBlockingHostNetwork(view, each))
            .isPresent());
    List<K8sObject> others =
        new ArrayList<>(isClosed ? context.details().allPods().objects().all() : List.of());
    others.removeIf(this::isInKafkaNamespace);
    List<PodState> pods = new ArrayList<>(context.live().pods());
    pods.removeIf(pod -> context.committed().owner(pod).isPresent());
    others.stream().filter(each -> each.hasKind("Pod")).map(PodState::of).forEach(pods::add);
    return services.stream()
        .flatMap(service -> pods.stream()
            .filter(pod -> isClient(pod, service, others))
            .flatMap(pod -> diagnoseClient(view, pod, service).stream()))
        .toList();
  }

  private static K8sObject parseObject(String yaml) {
    return new K8sObject(
        (YamlMap) YamlReader.readSingleDocument("", yaml, YamlLimits.MANIFESTS, new Findings())
            .orElseThrow());
  }

  /** Returns the namespace of the live policies, because the manifests may not set a namespace. */
  private String namespace() {
    return context.live().ofKind(KIND).get(0).namespace();
  }

  private boolean isInKafkaNamespace(K8sObject object) {
    return K8sObject.mayBeSameNamespace(namespace(), object.namespace());
  }

  /**
   * Returns whether a pod looks like a client of this cluster: it either uses a Kafka user's Secret
   * or has the Service address in its spec. The check is stricter for pods in other namespaces,
   * because there the Secret name or a short address may refer to another cluster with the same
   * name.
   */
  private boolean isClient(
      PodState pod, Service service, List<K8sObject> objectsInOtherNamespaces) {
    String name = context.committed().name().replaceFirst(".*/", "");
    String users = context.committed().userSecretPrefix();
    boolean isHere = isInKafkaNamespace(pod.object());
    boolean isOurSecret = isHere
        || objectsInOtherNamespaces.stream()
            .noneMatch(each -> name.equals(each.labels().get(KafkaCluster.CLUSTER_NAME_LABEL)));
    String domain =
        "(\\." + Pattern.quote(namespace()) + "(\\.svc[\\w.-]*)?)" + (isHere ? "?" : "");
    Pattern address =
        Pattern.compile("(?<![\\w-])" + Pattern.quote(service.name()) + domain + ":[0-9]{4}");
    return pod.phase().matches("Running|Pending")
        && !pod.isTerminating()
        && (isOurSecret
                && pod.requiredObjects("Secret").stream().anyMatch(each -> each.startsWith(users))
            || pod.object().node().scalarsAt("spec").stream()
                .anyMatch(each -> address.matcher(each.text()).find()));
  }

  /**
   * Returns the NetworkPolicy that blocks a client. The port that the client uses is unknown, so a
   * policy is returned only if all of the Service's ports are blocked.
   */
  private static Optional<PolicyDenial> findBlockingPolicy(
      NetworkPolicyEvaluator view, K8sObject pod, Service service) {
    Workload source = pod.asWorkload().orElseThrow();
    return findBlockingPolicy(
        view, service, (target, port) -> view.findDenial(source, target, port));
  }

  private static Optional<PolicyDenial> findPolicyBlockingHostNetwork(
      NetworkPolicyEvaluator view, Service service) {
    return findBlockingPolicy(view, service, view::findDenialForHostNetwork);
  }

  private static Optional<PolicyDenial> findBlockingPolicy(
      NetworkPolicyEvaluator view,
      Service service,
      BiFunction<Workload, Integer, Optional<PolicyDenial>> blocking) {
    List<PolicyDenial> blocks = view.bundle().kafkaWorkloads().stream()
        .filter(service::selects)
        .limit(1)
        .flatMap(target ->
            service.ports().stream().flatMap(port -> blocking.apply(target, port.port()).stream()))
        .toList();
    boolean isOpen = blocks.size() < service.ports().size();
    return isOpen ? Optional.empty() : blocks.stream().findFirst();
  }

  private Optional<Problem> diagnoseClient(
      NetworkPolicyEvaluator view, PodState client, Service service) {
    if (client.object().node().textAt("spec", "hostNetwork").equals("true")) {
      // A pod always accepts connections from its own Kubernetes node, so report a host-network
      // client only if some Kafka pod runs on another node.
      return findPolicyBlockingHostNetwork(view, service)
          .filter(block -> !context
              .kafkaPods(pod -> !pod.nodeName().equals(client.nodeName()))
              .isEmpty())
          .map(block -> NetworkMessages.blockedHostNetwork(
                  block.policy().object().name())
              .withPods(List.of(client.name())));
    }
    String namespace = client.object().namespace();
    String what = " for clients in namespace \"" + namespace + "\"";
    String add = "add \"{namespace: " + namespace + "}\" to networkPolicy.clients";
    return findBlockingPolicy(view, client.object(), service).map(block -> {
      Problem problem = createBlockedTrafficProblem(
              block, "port " + service.ports().get(0).port() + what)
          .withPods(List.of(client.name()), "cannot connect to Service " + service.name());
      boolean isOurs =
          context.committed().isGenerated() && isCommitted(block.policy().object());
      return isOurs && block.direction().equals("ingress")
          ? problem.withHelp(Help.lines(
              "if networkPolicy.clients lists namespace \"" + namespace
                  + "\" with podLabels, give the client pod those labels",
              "otherwise, " + add + CommittedManifests.APPLY_EDIT_ADVICE))
          : problem;
    });
  }

  /** Returns the committed Services whose selector matches a Kafka pod. */
  private Stream<Service> kafkaServices() {
    ManifestModel bundle = context.committed().bundle();
    return bundle.kafkaWorkloads().stream()
        .flatMap(each -> bundle.servicesOf(each).stream())
        .distinct();
  }

  /** Reports Services that are missing or cannot route connections to a Kafka pod. */
  public List<Problem> diagnoseServices() {
    return kafkaServices()
        .flatMap(each -> context.isMissing("Service", each.name())
            ? Stream.of(
                new MissingObjectProblems(context).diagnoseMissingObject("Service", each.name()))
            : context.live().find("Service", each.name()).flatMap(this::diagnoseService).stream())
        .toList();
  }

  private Optional<Problem> diagnoseService(K8sObject live) {
    Service service = Service.of(live);
    if (context.committed().nodes().stream().noneMatch(node -> node.isSelectedBy(service))) {
      return Optional.of(NetworkMessages.noEndpoints(context, live.name()));
    }
    // Report a LoadBalancer without an address. K3s ServiceLB assigns no address unless the
    // Service's ports are free on some Kubernetes node.
    return service.type().equals("LoadBalancer")
            && live.node().itemsAt("status", "loadBalancer", "ingress").isEmpty()
        ? Optional.of(NetworkMessages.noExternalIp(live.name())
            .withSeverity(context.wasCreatedWithin(live, 2) ? Severity.WARNING : Severity.ERROR))
        : Optional.empty();
  }

  private Problem createBlockedTrafficProblem(PolicyDenial block, String description) {
    return NetworkMessages.blockedTraffic(
        context, block.policy().object().name(), description, block.direction());
  }
}
