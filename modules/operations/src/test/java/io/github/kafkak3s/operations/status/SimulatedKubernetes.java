package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.ReservedVolume;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.ProbeTarget;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.collect.ObjectExistenceCheck;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated Kubernetes cluster. It starts as a healthy deployment of a bundle and is modified by
 * a document from {@code states.yaml}, which has these keys:
 *
 * <ul>
 *   <li>{@code at}: the affected pods; defaults to all Kafka pods
 *   <li>{@code format}, {@code kafka}: the status of that container, which is not ready
 *   <li>{@code unscheduled}: the scheduler's message
 *   <li>{@code events}: maps with {@code reason}, {@code message} and {@code time}; {@code of}
 *       attaches the event to another object, such as {@code StatefulSet/kafka}
 *   <li>{@code log}: the log of the unready container
 *   <li>{@code previous}: the log of the previous container
 *   <li>{@code bundle}: the committed manifests, either a directory next to {@code states.yaml} or
 *       a golden bundle; defaults to {@code smallest}
 *   <li>{@code changes}: merge patches, keyed by object; null deletes the object. To replace a
 *       single value, append a space and its path to the key
 *   <li>{@code quorum}, {@code partitions}, {@code options}: the output of Kafka's tools
 *   <li>{@code provisioner}: the report of the provisioner
 *   <li>{@code inspect}: the sections of the inspect program, instead of the output of the tools; a
 *       section can be {@code failed}
 *   <li>{@code cpu}: the Linux CPU statistics of all pods
 *   <li>{@code usage}: the entries of the usage report of each pod, separated by spaces
 *   <li>{@code links}: the probes that fail, by source and target pod; {@code saved} if none can
 *       run
 *   <li>{@code reports}: the reports of backups and restores, keyed like
 *       {@code kafka-0.backup.report}
 *   <li>{@code elsewhere}: the pods and StatefulSets in other namespaces
 *   <li>{@code secrets}: the table of Secrets
 *   <li>{@code existing}: the error returned when checking for other objects, such as routes
 *   <li>{@code exec}: the error from {@code kubectl exec}, or {@code timeout}
 *   <li>{@code unreachable}: the pods whose Kubernetes node does not respond to the API server
 *   <li>{@code unresponsive}: the pods in which the query of Kafka times out
 *   <li>{@code blocked}: the pods with threads that are stuck in disk I/O
 *   <li>{@code denied}: the resource that the user may not list, such as {@code configmaps}
 *   <li>{@code dns}: the Kubernetes nodes of the CoreDNS pods
 *   <li>{@code pem}: the pods' certificate, preceded by their certificate reload state
 *   <li>{@code older}: whether the pods use older defaults, with which Kafka reads its certificate
 *       only at startup
 *   <li>{@code certificate}: the status of the cert-manager Certificate
 *   <li>{@code issuance}: the CertificateRequests and issuers, or the error of their query
 * </ul>
 */
final class SimulatedKubernetes implements ClusterQueries {
  private static final String TIME = "2026-12-20T18:34:11Z";
  private static final String RECENT_TIME = "2026-12-20T18:40:00Z";

  /** The {@code states.yaml} keys that still apply after the cluster has recovered. */
  private static final Set<String> LINGERING_KEYS = Set.of("at", "events", "log");

  private final List<YamlNode> states;
  private final boolean isPast;
  private final CommittedManifests committed;
  private final Map<String, Map<String, Object>> objects = new TreeMap<>();
  private final List<Object> events = new ArrayList<>();

  /** Creates a cluster that is in several states at once. */
  SimulatedKubernetes(CommittedManifests committed, YamlNode... states) {
    this(committed, false, List.of(states));
  }

  private SimulatedKubernetes(CommittedManifests committed, boolean isPast, List<YamlNode> states) {
    this.committed = committed;
    this.isPast = isPast;
    this.states = states;
    for (K8sObject object : committed.bundle().set().objects()) {
      Map<String, Object> tree = toMap(object.node());
      putObject(tree);
      if (object.hasKind("StatefulSet")) {
        addPods(object);
      } else if (object.hasKind("Job")) {
        applyMergePatch(
            tree, parseYamlMap("{status: {conditions: [{type: Complete, status: 'True'}]}}"));
      } else if (object.hasKind("Deployment") && !Workload.isStopped(object)) {
        applyMergePatch(
            tree, parseYamlMap("{status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}"));
        putObject(parseYamlMap("""
            {kind: Pod, metadata: {name: %1$s-7d4f9c-x2x4k,
                                   ownerReferences: [{kind: ReplicaSet, name: %1$s-7d4f9c}]},
             spec: {nodeName: node-1},
             status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}""".formatted(object.name())));
        Object labels =
            YamlTrees.toSortedTree(object.node().at("spec", "template", "metadata", "labels"));
        applyMergePatch(
            objects.get("Pod/" + object.name() + "-7d4f9c-x2x4k"),
            Map.of("metadata", Map.of("labels", labels)));
      }
    }
    for (int i = 1; i <= 3; i++) {
      putObject(parseYamlMap("""
          {kind: Node, metadata: {name: node-%1$s},
           status: {allocatable: {cpu: "2", memory: 7804152Ki},
                    conditions: [{type: Ready, status: "True"}]}}""".formatted(i)));
    }
    putObject(parseYamlMap("{kind: StorageClass, metadata: {name: local-path}}"));
    for (ReservedVolume volume : committed.declaredVolumes()) {
      applyMergePatch(
          objects.get("PersistentVolumeClaim/" + volume.pvcName()),
          parseYamlMap("{spec: {volumeName: %s}}".formatted(volume.name())));
    }
    states.forEach(this::applyState);
  }

  /** Returns a cluster that has recovered from a state but still has its events and logs. */
  static SimulatedKubernetes recoveredFrom(CommittedManifests committed, YamlNode state) {
    return new SimulatedKubernetes(committed, true, List.of(state));
  }

  /** Gives some pods the containers of another bundle, as in the middle of a rolling update. */
  SimulatedKubernetes withContainersOf(CommittedManifests other, List<String> pods) {
    Object containers =
        YamlTrees.toSortedTree(other.kafkaWorkloads().get(0).podSpec().at("containers"));
    pods.stream()
        .map(pod -> objects.get("Pod/" + pod))
        .filter(Objects::nonNull)
        .forEach(pod -> applyMergePatch(pod, Map.of("spec", Map.of("containers", containers))));
    return this;
  }

  /** Returns a key's value from the first state that has it, or null. */
  private YamlNode stateValue(String key) {
    return states.stream()
        .filter(state -> state.at(key) != null && (!isPast || LINGERING_KEYS.contains(key)))
        .findFirst()
        .map(state -> state.at(key))
        .orElse(null);
  }

  private List<YamlNode> stateItems(String key) {
    return stateValue(key) == null ? List.of() : stateValue(key).itemsAt();
  }

  private String stateText(String key) {
    return stateValue(key) == null ? "" : stateValue(key).textAt();
  }

  private void addPods(K8sObject workload) {
    int replicas = Integer.parseInt(workload.node().textAt("spec", "replicas"));
    String storageClass =
        workload.node().textAt("spec", "volumeClaimTemplates", "0", "spec", "storageClassName");
    for (int i = 0; i < replicas; i++) {
      String name = workload.name() + "-" + i;
      Map<String, Object> pod = new TreeMap<>(toMap(workload.node().at("spec", "template")));
      applyMergePatch(pod, parseYamlMap("""
          {kind: Pod,
           metadata: {name: %1$s, ownerReferences: [{kind: StatefulSet, name: %2$s}]},
           spec: {nodeName: node-%3$s},
           status: {phase: Running,
             conditions: [{type: PodScheduled, status: "True", lastTransitionTime: "%4$s"},
                          {type: Ready, status: "True", lastTransitionTime: "%4$s"}],
             initContainerStatuses: [{name: format, state: {terminated: {exitCode: 0}}}],
             containerStatuses: [
               {name: kafka, ready: true, restartCount: 0, state: {running: {startedAt: "%4$s"}}}]}}
          """.formatted(name, workload.name(), i + 1, TIME)));
      if (stateValue("links") != null) {
        applyMergePatch(pod, parseYamlMap("{status: {podIP: 10.42.%s.2}}".formatted(i + 1)));
      }
      if (stateValue("older") != null) {
        setValueAtPath(pod, "spec/containers/0/args".split("/"), 0, List.of());
      }
      listAt(pod, "spec", "volumes")
          .add(parseYamlMap(
              "{name: data, persistentVolumeClaim: {claimName: data-%s}}".formatted(name)));
      putObject(pod);
      putObject(parseYamlMap("""
          {kind: PersistentVolumeClaim,
           metadata: {name: data-%1$s, annotations: {volume.kubernetes.io/selected-node: node-%2$s}},
           spec: {storageClassName: '%3$s', volumeName: pvc-%2$s}, status: {phase: Bound}}""".formatted(name, i + 1, storageClass)));
    }
  }

  @SuppressWarnings("unchecked")
  private static List<Object> listAt(Map<String, Object> tree, String... path) {
    Object here = tree;
    for (String step : path) {
      here = ((Map<String, Object>) here).get(step);
    }
    return (List<Object>) here;
  }

  private void applyState(YamlNode state) {
    List<String> pods = state.itemsAt("at").stream().map(YamlNode::textAt).toList();
    for (String key : List.copyOf(objects.keySet())) {
      boolean isOfKafka = key.startsWith("Pod/")
          && String.valueOf(listAt(objects.get(key), "metadata", "ownerReferences"))
              .contains("StatefulSet");
      if (isOfKafka && (pods.isEmpty() || pods.contains(key.substring(4)))) {
        changePod(state, key);
      }
    }
    if (!isPast && state.at("changes") instanceof YamlMap changes) {
      for (YamlMap.Entry change : changes.entries()) {
        if (change.name().contains(" ")) {
          String[] path = change.name().split("[ /]");
          setValueAtPath(
              objects.get(path[0] + "/" + path[1]),
              path,
              2,
              YamlTrees.toSortedTree(change.value()));
          continue;
        }
        String kind = change.name().substring(0, change.name().indexOf('/') + 1);
        for (String key : List.copyOf(objects.keySet())) {
          if (key.equals(change.name()) || change.name().endsWith("/*") && key.startsWith(kind)) {
            if (change.value() instanceof YamlMap patch) {
              applyMergePatch(objects.get(key), toMap(patch));
            } else {
              objects.remove(key);
            }
          }
        }
        if (!objects.containsKey(change.name())
            && change.value() instanceof YamlMap added
            && !change.name().endsWith("/*")) {
          putObject(toMap(added));
        }
      }
    }
    for (YamlNode event : state.itemsAt("events")) {
      if (!event.textAt("of").isEmpty()) {
        addEvent(event.textAt("of"), event);
      }
    }
  }

  /** Sets a single value by path, such as {@code StatefulSet/kafka spec/replicas}. */
  @SuppressWarnings("unchecked")
  private static void setValueAtPath(Object tree, String[] path, int at, Object value) {
    boolean isLast = at == path.length - 1;
    if (tree instanceof List<?> list) {
      setValueAtPath(list.get(Integer.parseInt(path[at])), path, at + 1, value);
    } else if (isLast) {
      ((Map<String, Object>) tree).put(path[at], value);
    } else {
      setValueAtPath(((Map<String, Object>) tree).get(path[at]), path, at + 1, value);
    }
  }

  private void changePod(YamlNode state, String key) {
    Map<String, Object> pod = objects.get(key);
    for (YamlNode event : state.itemsAt("events")) {
      if (event.textAt("of").isEmpty()) {
        addEvent(key, event);
      }
    }
    if (isPast) {
      return;
    }
    String unscheduled = state.textAt("unscheduled");
    if (!unscheduled.isEmpty()) {
      applyMergePatch(
          pod,
          parseYamlMap(
              "{spec: {nodeName: null}, status: {phase: Pending, initContainerStatuses: null,"
                  + " containerStatuses: null}}"));
      listAt(pod, "status", "conditions").clear();
      listAt(pod, "status", "conditions")
          .add(new TreeMap<>(Map.of(
              "type",
              "PodScheduled",
              "status",
              "False",
              "reason",
              "Unschedulable",
              "message",
              unscheduled)));
    }
    if (state.at("format") != null) {
      setContainerStatus(pod, "initContainerStatuses", "format", state.at("format"));
      setContainerStatus(
          pod,
          "containerStatuses",
          "kafka",
          YamlNodes.parse("{state: {waiting: {reason: PodInitializing}}}"));
    }
    if (state.at("kafka") != null) {
      setContainerStatus(pod, "containerStatuses", "kafka", state.at("kafka"));
    }
  }

  private static void setContainerStatus(
      Map<String, Object> pod, String field, String name, YamlNode status) {
    Map<String, Object> container =
        parseYamlMap("{name: " + name + ", ready: false, restartCount: 0}");
    applyMergePatch(container, toMap(status));
    container.putIfAbsent("image", "docker.io/apache/kafka:4.3.1");
    applyMergePatch(pod, Map.of("status", Map.of(field, new ArrayList<>(List.of(container)))));
    if (!Boolean.TRUE.equals(container.get("ready"))) {
      listAt(pod, "status", "conditions")
          .removeIf(condition -> condition.toString().contains("type=Ready"));
      listAt(pod, "status", "conditions").add(parseYamlMap("{type: Ready, status: 'False'}"));
    }
  }

  private void addEvent(String objectKey, YamlNode event) {
    Map<String, Object> tree = parseYamlMap("{kind: Event, lastTimestamp: '" + RECENT_TIME + "'}");
    if (!event.textAt("time").isEmpty()) {
      tree.put("lastTimestamp", event.textAt("time"));
    }
    tree.put("involvedObject", new TreeMap<>(Map.of("uid", objectKey)));
    tree.put("reason", event.textAt("reason"));
    tree.put("message", event.textAt("message"));
    events.add(tree);
  }

  private void putObject(Map<String, Object> object) {
    @SuppressWarnings("unchecked")
    Map<String, Object> metadata = (Map<String, Object>) object.get("metadata");
    String key = object.get("kind") + "/" + metadata.get("name");
    metadata.put("uid", key);
    objects.put(key, object);
  }

  private static Map<String, Object> parseYamlMap(String yaml) {
    return toMap(YamlNodes.parse(yaml));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> toMap(YamlNode node) {
    return (Map<String, Object>) YamlTrees.toSortedTree(node);
  }

  /** Applies a JSON merge patch (RFC 7386). */
  @SuppressWarnings("unchecked")
  private static void applyMergePatch(Map<String, Object> into, Map<String, Object> patch) {
    patch.forEach((key, value) -> {
      if (value == null) {
        into.remove(key);
      } else if (value instanceof Map && into.get(key) instanceof Map) {
        applyMergePatch((Map<String, Object>) into.get(key), (Map<String, Object>) value);
      } else {
        into.put(key, value);
      }
    });
  }

  private QueryResult listObjectsAsJson(boolean isOfCluster) {
    List<Object> items = new ArrayList<>(isOfCluster ? List.of() : events);
    objects.forEach((key, object) -> {
      boolean isClusterScoped = key.startsWith("Node/")
          || key.startsWith("StorageClass/")
          || key.startsWith("Namespace/")
          || key.startsWith("PersistentVolume/");
      if (isClusterScoped == isOfCluster) {
        items.add(object);
      }
    });
    return toJsonList(items);
  }

  private QueryResult listObjectsOfKind(String kind) {
    return toJsonList(objects.entrySet().stream()
        .filter(object -> object.getKey().startsWith(kind + "/"))
        .map(Map.Entry::getValue)
        .toList());
  }

  private static QueryResult toJsonList(List<?> items) {
    Map<String, Object> list = new LinkedHashMap<>();
    list.put("kind", "List");
    list.put("items", items);
    return new QueryResult(JsonWriter.write(list), "");
  }

  @Override
  public QueryResult pods() {
    return listObjectsOfKind("Pod");
  }

  @Override
  public QueryResult namespaceObjects() {
    String resource = stateText("denied");
    return new QueryResult(
        listObjectsAsJson(false).text(),
        resource.isEmpty() || List.of("nodes", "pods/log").contains(resource)
            ? ""
            : "Error from server (Forbidden): %1$s is forbidden: User \"dev\" cannot list resource \"%1$s\" in API group \"\" in the namespace \"kafka\""
                .formatted(resource));
  }

  @Override
  public QueryResult allPods() {
    return toJsonList(
        stateItems("elsewhere").stream().map(YamlTrees::toSortedTree).toList());
  }

  @Override
  public QueryResult clusterObjects() {
    return stateText("denied").equals("nodes")
        ? QueryResult.failure("nodes is forbidden")
        : listObjectsAsJson(true);
  }

  @Override
  public QueryResult log(String pod, String container, boolean isPrevious) {
    if (stateText("denied").equals("pods/log")) {
      return QueryResult.failure("pods/log is forbidden");
    }
    if (isUnreachable(pod)) {
      return QueryResult.failure(
          "Error from server: Get \"https://192.168.1.13:10250/containerLogs\": dial tcp 192.168.1.13:10250: connect: no route to host");
    }
    return new QueryResult(
        states.stream()
            .filter(state -> (state.itemsAt("at").isEmpty()
                || state.itemsAt("at").stream().anyMatch(each -> each.textAt().equals(pod))))
            .map(state -> state.textAt(isPrevious ? "previous" : "log"))
            .collect(Collectors.joining()),
        "");
  }

  @Override
  public QueryResult queryKafkaState(ToolPod pod) {
    if (stateText("exec").equals("timeout") || isListed("unresponsive", pod.pod())) {
      return new QueryResult(
          "", "kubectl exec did not respond within 45 s", QueryResult.Outcome.TIMED_OUT);
    }
    if (!stateText("exec").isEmpty()) {
      return QueryResult.failure(stateText("exec"));
    }
    if (stateValue("inspect") instanceof YamlMap sections) {
      return new QueryResult(
          sections.entries().stream()
              .map(SimulatedKubernetes::inspectLine)
              .collect(Collectors.joining("", "", emptyBrokerSections(sections))),
          "");
    }
    return isUnreachable(pod.pod())
        ? QueryResult.failure(
            "Error from server: error dialing backend: dial tcp 192.168.1.13:10250:"
                + " connect: no route to host")
        : new QueryResult(
            toolOutput("quorum", "LeaderId: 0\nCurrentVoters: [0,1,2]\n")
                + toolOutput(
                    "partitions",
                    "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n")
                + toolOutput("options", ""),
            "");
  }

  private static String emptyBrokerSections(YamlMap declared) {
    return Stream.of("brokers", "dynamicConfigs", "logDirs", "features")
        .filter(name -> declared.at(name) == null)
        .map("{\"section\":\"%s\",\"data\":[]}\n"::formatted)
        .collect(Collectors.joining());
  }

  private static String inspectLine(YamlMap.Entry section) {
    if (section.value().textAt().equals("failed")) {
      return "{\"section\":\"%s\",\"error\":{}}\n".formatted(section.name());
    }
    String data = JsonWriter.write(YamlTrees.toSortedTree(section.value())).replace("\n", "");
    return "{\"section\":\"%s\",\"data\":%s}\n".formatted(section.name(), data);
  }

  private boolean isUnreachable(String pod) {
    return isListed("unreachable", pod);
  }

  private boolean isListed(String key, String pod) {
    return stateItems(key).stream().anyMatch(each -> each.textAt().equals(pod));
  }

  private String toolOutput(String name, String healthy) {
    return stateValue(name) == null ? healthy : stateText(name);
  }

  @Override
  public QueryResult findExistingObjects(String namespace, List<String> names) {
    if (!stateText("existing").isEmpty()) {
      return QueryResult.failure(stateText("existing"));
    }
    return new QueryResult(
        committed.bundle().set().objects().stream()
            .filter(object -> objects.containsKey(object.kind() + "/" + object.name()))
            .map(ObjectExistenceCheck::kubectlNameOf)
            .filter(names::contains)
            .collect(Collectors.joining("\n")),
        "");
  }

  @Override
  public QueryResult secretNames() {
    return new QueryResult(stateText("secrets"), "");
  }

  @Override
  public QueryResult cpuStats(String pod, String container) {
    return new QueryResult(stateText("cpu"), "");
  }

  @Override
  public QueryResult blockedThreads(String pod, String container) {
    return new QueryResult(isListed("blocked", pod) ? "3\n" : "0\n", "");
  }

  @Override
  public QueryResult usageReport(String pod) {
    if (isUnreachable(pod)) {
      return QueryResult.failure("Error from server: error dialing backend");
    }
    String report = stateValue("usage") == null ? "" : stateValue("usage").textAt(pod);
    return new QueryResult(
        "time=" + queryTime().orElseThrow().getEpochSecond() + "\n" + report.replace(' ', '\n'),
        "");
  }

  @Override
  public QueryResult probeLinks(
      String pod, String container, int agentPort, List<ProbeTarget> targets) {
    if (isUnreachable(pod) || !(stateValue("links") instanceof YamlMap links)) {
      return new QueryResult("", "");
    }
    return new QueryResult(
        targets.stream()
            .map(ProbeTarget::pod)
            .map(target ->
                target + " " + (links.at(pod, target) == null ? "OK" : links.textAt(pod, target)))
            .collect(Collectors.joining("\n")),
        "");
  }

  @Override
  public QueryResult provisionerReport(String pod) {
    return new QueryResult(
        toolOutput(
            "provisioner",
            "{version: 1, items: [], time: '%s'}".formatted(queryTime().orElseThrow())),
        "");
  }

  @Override
  public QueryResult cronJobs() {
    return listObjectsOfKind("CronJob");
  }

  @Override
  public QueryResult roles() {
    return stateText("denied").equals("roles")
        ? QueryResult.failure("roles is forbidden")
        : listObjectsAsJson(false);
  }

  @Override
  public QueryResult backupReport(String pod, String file) {
    String name = pod + "." + file.substring(file.lastIndexOf('/') + 1);
    return new QueryResult(
        stateValue("reports") == null ? "" : stateValue("reports").textAt(name), "");
  }

  @Override
  public QueryResult certificates() {
    List<Object> items = new ArrayList<>();
    for (K8sObject object : committed.bundle().set().objects()) {
      if (object.hasKind("Certificate") && stateValue("certificate") != null) {
        Map<String, Object> tree = toMap(object.node());
        tree.put("status", YamlTrees.toSortedTree(stateValue("certificate")));
        items.add(tree);
      }
    }
    return new QueryResult(JsonWriter.write(Map.of("kind", "List", "items", items)), "");
  }

  @Override
  public QueryResult certificateRequestsAndIssuers() {
    if (stateValue("issuance") == null || !stateText("issuance").isEmpty()) {
      return QueryResult.failure(stateText("issuance"));
    }
    return new QueryResult(
        JsonWriter.write(
            Map.of("kind", "List", "items", YamlTrees.toSortedTree(stateValue("issuance")))),
        "");
  }

  @Override
  public QueryResult certificate(ToolPod pod, String file) {
    return new QueryResult(stateText("pem"), "");
  }

  @Override
  public QueryResult coreDnsPods() {
    List<YamlNode> nodes = stateValue("dns") == null
        ? YamlNodes.parse("[node-1, node-2]").itemsAt()
        : stateItems("dns");
    if (nodes.isEmpty()) {
      return new QueryResult("", "");
    }
    StringBuilder table =
        new StringBuilder("NAME       READY   STATUS    RESTARTS      AGE   IP          NODE\n");
    for (YamlNode node : nodes) {
      table.append("coredns-a  1/1     Running   2 (21h ago)   73m   10.42.3.9   ");
      table.append(node.textAt()).append('\n');
    }
    return new QueryResult(table.toString(), "");
  }

  @Override
  public String describeSource() {
    return "";
  }

  @Override
  public Optional<Instant> queryTime() {
    return Optional.of(Instant.parse(isPast ? "2026-12-20T19:15:00Z" : "2026-12-20T18:45:00Z"));
  }

  Status status() throws ClusterUnreachableException {
    return Status.queryAndDiagnose(committed, this, line -> {});
  }

  List<Problem> problems() throws ClusterUnreachableException {
    return status().problems();
  }

  /** Returns the {@code status} messages for this cluster. */
  String statusMessages() throws ClusterUnreachableException {
    return statusMessages(stateText("state"), committed, this);
  }

  static String statusMessages(String name, CommittedManifests committed, ClusterQueries queries)
      throws ClusterUnreachableException {
    List<String> lines = new ArrayList<>();
    Status status = Status.queryAndDiagnose(committed, queries, lines::add);
    StringBuilder text = new StringBuilder("== " + name + "\n");
    text.append(lines.get(0)).append('\n');
    for (Problem problem : status.problems()) {
      text.append(problem.severity().label()).append(": ");
      text.append(String.join("\n", problem.formatLines())).append('\n');
      text.append(problem.rule().isEmpty() ? "" : "  rule: " + problem.rule() + "\n");
    }
    return text.append(status.isHealthy() ? status.summary() + "\n" : "").toString();
  }
}
