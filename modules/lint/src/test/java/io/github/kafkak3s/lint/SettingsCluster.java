package io.github.kafkak3s.lint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A cluster that is described by its Kafka settings. It can be written as manifests for lint, and
 * as the config that Kafka receives in each pod, so that neither is derived from the other.
 */
record SettingsCluster(String name, Quorum quorum, List<Pool> pools) {
  /** The directory in which the pods mount their keystores. */
  static final String SECRETS = "/etc/kafka/secrets";

  private static final String CLUSTER_ID = "q3mBf0RzTkSVh7nXw2LdYA";

  private static final String MANIFESTS = """
      apiVersion: v1
      kind: Service
      metadata: {name: NAME, namespace: events}
      spec:
        clusterIP: None
        publishNotReadyAddresses: true
        selector: {app: NAME}
        ports: [{name: client, port: 9092}, {name: quorum, port: 9093}, {name: peers, port: 9094}]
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
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
        template:
          metadata: {labels: {app: NAME}}
          spec:
            enableServiceLinks: false
            volumes: [{name: stores, secret: {secretName: stores}}]
            containers:
            - name: kafka
              image: apache/kafka:%s
              volumeMounts:
              - {name: data, mountPath: /var/lib/kafka/data}
              - {name: stores, mountPath: /etc/kafka/secrets}
              env:
              - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              - name: INDEX
                valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
      """;

  enum Quorum {
    STATIC,
    /** A dynamic quorum of one controller. */
    DYNAMIC,
    ZOOKEEPER
  }

  /** The ways in which the settings reach Kafka. */
  enum Style {
    /** The entrypoint of apache/kafka converts environment variables. */
    VARIABLES,
    /** A start script writes a properties file. */
    FILE
  }

  /**
   * A StatefulSet and its headless Service.
   *
   * @param settings the settings, in which {@code $(POD)} is the pod's name and {@code $(INDEX)}
   *     its ordinal
   */
  record Pool(String name, int replicas, int firstOrdinal, Map<String, String> settings) {
    static Pool of(String name, int replicas, int firstOrdinal, String properties) {
      Map<String, String> settings = new LinkedHashMap<>();
      properties
          .lines()
          .map(line -> line.split("=", 2))
          .forEach(pair -> settings.put(pair[0], pair[1]));
      return new Pool(name, replicas, firstOrdinal, settings);
    }
  }

  /** Returns a copy in which one pool has other settings. */
  SettingsCluster with(Pool pool, Map<String, String> settings) {
    List<Pool> changed = new ArrayList<>(pools);
    changed.set(
        pools.indexOf(pool), new Pool(pool.name(), pool.replicas(), pool.firstOrdinal(), settings));
    return new SettingsCluster(name, quorum, changed);
  }

  /** Returns the manifests by file name. */
  Map<String, String> manifests(Style style, String release) {
    Map<String, String> files = new LinkedHashMap<>();
    for (Pool pool : pools) {
      String start = style == Style.VARIABLES ? variables(pool) : startScript(pool);
      files.put(
          pool.name() + ".yaml",
          MANIFESTS
                  .replace("NAME", pool.name())
                  .formatted(pool.replicas(), pool.firstOrdinal(), release)
              + start.indent(8));
    }
    return files;
  }

  private static String variables(Pool pool) {
    StringBuilder text = new StringBuilder("- {name: CLUSTER_ID, value: " + CLUSTER_ID + "}\n");
    pool.settings().forEach((property, value) -> {
      String variable = property.replace("_", "__").replace("-", "___").replace('.', '_');
      text.append(
          "- {name: KAFKA_%s, value: '%s'}\n".formatted(variable.toUpperCase(Locale.ROOT), value));
    });
    return text.toString();
  }

  private String startScript(Pool pool) {
    String format = quorum == Quorum.ZOOKEEPER
        ? ""
        : "/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t %s -c /tmp/server.properties %s\n"
            .formatted(CLUSTER_ID, quorum == Quorum.DYNAMIC ? "--standalone" : "");
    String script = "cat > /tmp/server.properties <<EOF\n" + toProperties(pool.settings())
        + "\nEOF\n" + format + "exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties\n";
    return "command:\n- sh\n- -ec\n- |\n" + script.indent(2);
  }

  /** Returns the possible styles. The entrypoint always formats the disk for a static quorum. */
  List<Style> styles() {
    return quorum == Quorum.STATIC ? List.of(Style.values()) : List.of(Style.FILE);
  }

  /** Returns the properties file that Kafka reads in the first pod of each pool. */
  List<String> serverConfigs(Style style) {
    List<String> configs = new ArrayList<>();
    for (Pool pool : pools) {
      String text = toProperties(
          style == Style.VARIABLES ? afterEntrypoint(pool.settings()) : pool.settings());
      configs.add(text.replace("$(POD)", pool.name() + "-" + pool.firstOrdinal())
          .replace("$(INDEX)", Integer.toString(pool.firstOrdinal())));
    }
    return configs;
  }

  /** The image's {@code configure} script derives a broker's listeners from the advertised ones. */
  private static Map<String, String> afterEntrypoint(Map<String, String> settings) {
    Map<String, String> result = new LinkedHashMap<>(settings);
    String advertised = settings.getOrDefault("advertised.listeners", "");
    if (settings.getOrDefault("listeners", "").isEmpty()
        && !advertised.isEmpty()
        && !"controller".equals(settings.get("process.roles"))) {
      result.put("listeners", advertised.replaceAll("://[^:]*:", "://0.0.0.0:"));
    }
    return result;
  }

  private static String toProperties(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining("\n"));
  }
}
