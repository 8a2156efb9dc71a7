package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.LoggingSpec;
import io.github.kafkak3s.core.kafka.JsonLog;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The logging configuration: log4j 2 since Kafka 4.0 (KIP-653), log4j 1 before. All logs go to
 * standard output, where Kubernetes collects them.
 *
 * @param key the key in the pool's ConfigMap
 * @param text the file content
 * @param jvmOption the value of {@code KAFKA_LOG4J_OPTS} that points the JVM to the file
 */
record LoggingFile(String key, String text, String jvmOption) {
  private static final String PATTERN = "[%d] %p %m (%c)%n";

  /** The entry that Kafka logs, with a stack trace, if its authorizer throws an exception. */
  private static final String FAILED_REQUEST =
      "Unexpected error handling request RequestHeader(apiKey=";

  static LoggingFile of(Cluster cluster, Pool pool) {
    boolean rejectsWrites = cluster.hasSpaceGuard() && pool.has(Role.BROKER);
    LoggingSpec logging = cluster.spec().value(KafkaSpec.LOGGING);
    if (cluster.release().isAtLeast(Threshold.LOG4J2)) {
      String key = "log4j2.yaml";
      return new LoggingFile(
          key,
          renderLog4j2Config(logging, rejectsWrites, unloggedRequests(cluster)),
          "-Dlog4j2.configurationFile=" + MountPaths.configFilePath(key));
    }
    String key = "log4j.properties";
    return new LoggingFile(
        key,
        renderLog4j1Config(logging, rejectsWrites, unloggedRequests(cluster)),
        "-Dlog4j.configuration=file:" + MountPaths.configFilePath(key));
  }

  /** Without ACLs, the space guard fails ACL queries. Plain Kafka does too, but logs nothing. */
  private static List<String> unloggedRequests(Cluster cluster) {
    boolean hasNoAcls = cluster.brokers().stream()
        .noneMatch(broker -> broker.options().containsKey(AuthorizerSettings.CLASS_NAME_PROPERTY));
    return hasNoAcls ? cluster.defaults().unloggedRequests() : List.of();
  }

  private static String renderLog4j2Config(
      LoggingSpec logging, boolean rejectsWrites, List<String> unlogged) {
    Map<String, Object> root =
        Json.object("level", logging.rootLevel(), "AppenderRef", List.of(Map.of("ref", "STDOUT")));
    Map<String, Object> loggers = Json.object("Root", root);
    if (!logging.levelsByLogger().isEmpty()) {
      List<Object> named = new ArrayList<>();
      logging
          .levelsByLogger()
          .forEach((name, level) -> named.add(Json.object("name", name, "level", level)));
      loggers.put("Logger", named);
    }
    Map<String, Object> layout = logging.isJson()
        ? Json.object("alwaysWriteExceptions", false, "pattern", JsonLog.LOG4J_PATTERN)
        : Map.of("pattern", PATTERN);
    Map<String, Object> console = Json.object("name", "STDOUT", "PatternLayout", layout);
    if (rejectsWrites) {
      console.put("Filters", spaceGuardFilters(unlogged));
    }
    Map<String, Object> configuration =
        Json.object("Appenders", Map.of("Console", console), "Loggers", loggers);
    return YamlWriter.write(Map.of("Configuration", configuration));
  }

  /**
   * Drops hidden ACL queries, accepts all other entries, and then limits rejected writes to three
   * in three minutes.
   */
  private static Map<String, Object> spaceGuardFilters(List<String> unlogged) {
    List<Object> filters = new ArrayList<>();
    unlogged.forEach(request -> filters.add(requestFilter(request, "DENY", "NEUTRAL")));
    filters.add(requestFilter("PRODUCE", "NEUTRAL", "ACCEPT"));
    return Json.object(
        "RegexFilter",
        filters.size() == 1 ? filters.get(0) : filters,
        "BurstFilter",
        Json.object("level", "ERROR", "rate", "0.0166", "maxBurst", 3));
  }

  private static Map<String, Object> requestFilter(
      String request, String onMatch, String onMismatch) {
    String regex = "(?s).{0,40}" + FAILED_REQUEST.replace("(", "[(]") + request + ",.*";
    return Json.object("regex", regex, "onMatch", onMatch, "onMismatch", onMismatch);
  }

  private static void dropRequest(String filterName, String request, Map<String, String> lines) {
    String filter = "log4j.appender.stdout.filter." + filterName;
    lines.put(filter, "org.apache.log4j.varia.StringMatchFilter");
    lines.put(filter + ".StringToMatch", FAILED_REQUEST + request + ",");
    lines.put(filter + ".AcceptOnMatch", "false");
  }

  private static String renderLog4j1Config(
      LoggingSpec logging, boolean rejectsWrites, List<String> unlogged) {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("log4j.rootLogger", logging.rootLevel() + ", stdout");
    lines.put("log4j.appender.stdout", "org.apache.log4j.ConsoleAppender");
    lines.put("log4j.appender.stdout.layout", "org.apache.log4j.PatternLayout");
    lines.put("log4j.appender.stdout.layout.ConversionPattern", PATTERN);
    if (rejectsWrites) {
      // log4j 1 cannot limit a rate. The agent logs when rejections begin and end.
      dropRequest("rejectedWrites", "PRODUCE", lines);
      unlogged.forEach(request -> dropRequest("aclQueries", request, lines));
    }
    for (Map.Entry<String, String> level : logging.levelsByLogger().entrySet()) {
      lines.put("log4j.logger." + level.getKey(), level.getValue());
    }
    return PropertiesText.serialize(lines);
  }
}
