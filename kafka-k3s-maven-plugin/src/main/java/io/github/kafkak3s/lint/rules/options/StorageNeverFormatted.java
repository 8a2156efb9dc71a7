package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.FormatCommand.By;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import java.util.List;

/** KK3004: reports a KRaft node whose log directories are never formatted. */
public final class StorageNeverFormatted implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.isZooKeeper()) {
      return;
    }
    String problem = formatsWithStockConfig(node)
        ? "kafka-storage format uses the image's own configuration file, which has other log"
            + " directories"
        : problem(node.format());
    if (!problem.isEmpty()) {
      Place place = node.declared()
          .firstExplicit(List.of("log.dirs", "log.dir"))
          .map(NodeOption::keyPlace)
          .orElse(node.declared().placeOfAbsent());
      reporter
          .at(place, problem)
          .consequence(
              node.format().by() == By.NOTHING || formatsWithStockConfig(node)
                  ? "Kafka exits with \"No readable meta.properties files found\""
                  : "kafka-storage format fails with \"argument --cluster-id/-t is required\","
                      + " and the disk stays unformatted")
          .help("run kafka-storage format --ignore-formatted --cluster-id <id> --config "
              + "<file> before Kafka, with the same id for all pods");
    }
  }

  /**
   * Returns whether a script formats the storage with the stock config file of apache/kafka. That
   * file's log directory is under /tmp, so the real log directories stay unformatted.
   */
  private static boolean formatsWithStockConfig(KafkaNode node) {
    List<String> words = node.format().arguments();
    String path = "";
    for (int i = 1; i < words.size(); i++) {
      boolean isNamed = words.get(i - 1).equals("--config") || words.get(i - 1).equals("-c");
      path = isNamed ? words.get(i) : path;
    }
    String stock = path;
    boolean isUntouched = node.runs().stream()
        .flatMap(container -> container.runs().stream())
        .allMatch(run -> run.isUnderstood() && !run.files().containsKey(stock));
    return node.format().by() == By.SCRIPT
        && node.image().isApache()
        && stock.startsWith("/opt/kafka/config/")
        && node.container().mountOf(stock).isEmpty()
        && isUntouched
        && node.start().configPath().filter(own -> !own.equals(stock)).isPresent()
        && !node.logDirectories().isEmpty()
        && node.logDirectories().stream().noneMatch(each -> each.path().startsWith("/tmp"));
  }

  private static String problem(FormatCommand format) {
    if (format.by() == By.NOTHING) {
      return "no command formats the log directories";
    }
    boolean hasNoId = format.by() == By.SCRIPT
        && !format.arguments().isEmpty()
        && format.arguments().stream().noneMatch(StorageNeverFormatted::isIdOrUnknown);
    return hasNoId ? "kafka-storage format is called without a cluster id" : "";
  }

  private static boolean isIdOrUnknown(String word) {
    return word.startsWith("-t")
        || word.startsWith("--cluster-id")
        || word.indexOf('<') >= 0
        || word.indexOf('$') >= 0;
  }
}
