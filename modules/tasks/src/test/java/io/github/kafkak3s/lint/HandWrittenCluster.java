package io.github.kafkak3s.lint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The manifests of a random sound cluster, which a test can then edit. The controllers are the pods
 * of the StatefulSet {@code bus}. They are also the brokers, unless there is a StatefulSet
 * {@code data}.
 */
final class HandWrittenCluster {
  /** A value that comes from a Secret outside the manifests. */
  static final String HIDDEN = "$(HIDDEN)";

  private static final String CLUSTER_ID = "q3mBf0RzTkSVh7nXw2LdYA";

  private static final String WORKLOAD = """
      apiVersion: v1
      kind: Service
      metadata: {name: NAME, namespace: events}
      spec:
        clusterIP: None
        publishNotReadyAddresses: true
        selector: {app: NAME}
        ports: [{name: client, port: 9092}, {name: quorum, port: 9093}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: NAME, namespace: events}
      spec:
        serviceName: NAME
        replicas: %s
        ordinals: {start: %s}
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: NAME}}
        volumeClaimTemplates: [%s]
        template:
          metadata: {labels: {app: NAME}}
          spec:
            enableServiceLinks: false
            affinity: {podAntiAffinity: {%s}}
            volumes: [%s]
            containers:
            - name: kafka
              image: apache/kafka:%s
              volumeMounts: [{name: disk, mountPath: /var/lib/kafka/data}]
              env:
              - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
              - {name: HIDDEN, valueFrom: {secretKeyRef: {name: site, key: value}}}
              - name: INDEX
                valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
      """;

  static final String TERM =
      "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: NAME}}}";

  private final Map<String, String> settings = new LinkedHashMap<>();
  private final List<String> objects = new ArrayList<>();
  private final int controllers;
  private final boolean isDedicated;
  private boolean usesScript;
  private String release;
  private String storageClass;
  private String volumeSource = "";
  private String antiAffinity = "requiredDuringSchedulingIgnoredDuringExecution: [" + TERM + "]";
  private String advertisedHost;

  HandWrittenCluster(long seed) {
    Random random = new Random(seed);
    controllers = pick(random, 3, 3, 5);
    isDedicated = random.nextBoolean();
    usesScript = random.nextBoolean();
    release = pick(random, "3.9.2", "4.0.1", "4.1.0");
    storageClass = pick(random, "local-path", "longhorn", "gp3");
    advertisedHost =
        pick(random, "$(POD).NAME.events.svc.cluster.local", "$(POD).NAME", "$(POD_IP)");
    String domain = pick(random, "", ".events", ".events.svc.cluster.local");
    if (random.nextInt(3) == 0) {
      IntStream.range(0, controllers)
          .forEach(
              id -> addService("voter-" + id, "statefulset.kubernetes.io/pod-name: bus-" + id));
      setVoters(id -> "voter-" + id + domain);
    } else {
      setVoters(id -> "bus-" + id + ".bus" + domain);
    }
    set("node.id", "$(INDEX)");
    set("controller.listener.names", "CONTROLLER");
    set("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
    set("log.dirs", "/var/lib/kafka/data/log");
    set("default.replication.factor", "3");
    set("min.insync.replicas", "2");
    String[] harmless = pick(
            random,
            "broker.session.timeout.ms=90000",
            "replica.lag.time.max.ms=3600000",
            "controller.quorum.fetch.timeout.ms=30000",
            "compression.type=" + HIDDEN)
        .split("=", 2);
    set(harmless[0], harmless[1]);
    if (usesScript && random.nextBoolean()) {
      addScriptLine("listener.name." + HIDDEN + ".max.connections", "500");
    }
  }

  @SafeVarargs
  static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  void set(String property, String value) {
    settings.put(property, value);
  }

  /** Sets a property whose name may be unknown, which only a start script can do. */
  void addScriptLine(String property, String value) {
    usesScript = true;
    set(property.replace('(', '{').replace(')', '}'), value);
  }

  void setRelease(String newRelease) {
    release = newRelease;
  }

  /** Sets the host of each voter id. */
  void setVoters(IntFunction<String> hosts) {
    set(
        "controller.quorum.voters",
        IntStream.range(0, controllers)
            .mapToObj(id -> id + "@" + hosts.apply(id) + ":9093")
            .collect(Collectors.joining(",")));
  }

  /** Sets the host of the brokers, in which {@code NAME} stands for their StatefulSet. */
  void advertise(String host) {
    advertisedHost = host;
  }

  /** Sets the class of the PVCs. An empty string selects the default class. */
  void setStorageClass(String name) {
    storageClass = name;
  }

  /** Replaces the PVC template with a volume, such as {@code emptyDir: {}}. */
  void setVolume(String source) {
    volumeSource = source;
  }

  void setAntiAffinity(String fields) {
    antiAffinity = fields;
  }

  void addObject(String yaml) {
    objects.add(yaml);
  }

  void addService(String name, String selector) {
    addObject(
        "{apiVersion: v1, kind: Service, metadata: {name: %s, namespace: events}, spec: {publishNotReadyAddresses: true, selector: {%s}, ports: [{name: quorum, port: 9093}]}}"
            .formatted(name, selector));
  }

  String manifests() {
    List<String> documents = new ArrayList<>(objects);
    if (isDedicated) {
      documents.add(workload("bus", controllers, 0, "controller"));
      documents.add(workload("data", 3, 10, "broker"));
    } else {
      documents.add(workload("bus", controllers, 0, "broker,controller"));
    }
    return String.join("\n---\n", documents);
  }

  private String workload(String name, int replicas, int firstId, String roles) {
    Map<String, String> all = new LinkedHashMap<>(settings);
    all.put("process.roles", roles);
    all.put(
        "listeners",
        roles.replace("broker", "PLAINTEXT://:9092").replace("controller", "CONTROLLER://:9093"));
    if (roles.contains("broker")) {
      all.put("advertised.listeners", "PLAINTEXT://" + advertisedHost + ":9092");
    }
    String claim =
        "{metadata: {name: disk}, spec: {%saccessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}"
            .formatted(storageClass.isEmpty() ? "" : "storageClassName: " + storageClass + ", ");
    String text = WORKLOAD.formatted(
        replicas,
        firstId,
        volumeSource.isEmpty() ? claim : "",
        antiAffinity,
        volumeSource.isEmpty() ? "" : "{name: disk, " + volumeSource + "}",
        release);
    return (text + (usesScript ? script(all) : variables(all)).indent(8))
        .replaceAll("(?<![A-Z_])NAME(?![A-Z_])", name);
  }

  private static String variables(Map<String, String> all) {
    StringBuilder text = new StringBuilder("- {name: CLUSTER_ID, value: " + CLUSTER_ID + "}\n");
    all.forEach((property, value) -> text.append("- {name: KAFKA_%s, value: '%s'}\n"
        .formatted(property.replace('.', '_').toUpperCase(Locale.ROOT), value)));
    return text.toString();
  }

  private static String script(Map<String, String> all) {
    StringBuilder text = new StringBuilder("cat > /tmp/server.properties <<EOF\n");
    all.forEach((property, value) ->
        text.append(property + "=" + value.replace('(', '{').replace(')', '}') + "\n"));
    text.append("""
        EOF
        /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t %s -c /tmp/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        """.formatted(CLUSTER_ID));
    return "command:\n- sh\n- -ec\n- |\n" + text.toString().indent(2);
  }
}
