package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ZooKeeperDetector;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.KafkaMentions;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Determines the relation of a bundle's workloads to Kafka. */
final class WorkloadClassifier {
  private static final Pattern HOST_SEPARATOR = Pattern.compile("[^A-Za-z0-9.-]+");
  private static final Pattern PROGRAM_SEPARATOR = Pattern.compile("[^A-Za-z0-9._-]+");
  private static final Pattern CLIENT_SETTING =
      Pattern.compile("(?i)bootstrap.?server|kafka.?(?:bootstrap|broker)|kafka[\\w.-]{0,200}+:909");

  private final ManifestModel bundle;
  private final List<ResolvedHost> hostsThatKafkaCalls = new ArrayList<>();
  private final List<Workload> zooKeeper;

  WorkloadClassifier(ManifestModel bundle) {
    this.bundle = bundle;
    this.zooKeeper = ZooKeeperDetector.findWorkloadsUsedBy(bundle, bundle.firstNodePerWorkload());
    bundle.firstNodePerWorkload().forEach(this::addCalledHosts);
  }

  private void addCalledHosts(KafkaNode node) {
    for (NodeProperty option : node.declaredConfig().allProperties()) {
      String value = option.isExplicit() ? option.value().orElse("") : "";
      if (value.indexOf(':') >= 0) {
        HOST_SEPARATOR
            .splitAsStream(value)
            .forEach(host -> hostsThatKafkaCalls.add(bundle.dns().resolve(host, node.workload())));
      }
    }
  }

  Relation relationOf(Workload workload) {
    if (!bundle.nodesOf(workload).isEmpty()) {
      return Relation.KAFKA;
    }
    if (workload.containers().stream().anyMatch(ZooKeeperDetector::runsZooKeeper)) {
      return relationOfZooKeeper(workload);
    }
    if (workload.allContainers().stream().anyMatch(WorkloadClassifier::usesKafkaImageOrTools)
        || hostsThatKafkaCalls.stream().anyMatch(host -> host.refersTo(workload))) {
      return Relation.KAFKA;
    }
    // If no Kafka node was detected, the workload may run Kafka from an unsupported image.
    if (bundle.nodes().isEmpty() && workload.object().name().contains("kafka")) {
      return Relation.PRESUMED;
    }
    return isClient(workload) ? Relation.CLIENT : Relation.NONE;
  }

  private Relation relationOfZooKeeper(Workload workload) {
    if (zooKeeper.contains(workload)) {
      return Relation.ZOOKEEPER;
    }
    // Brokers in another directory may use this ZooKeeper. Like a client, it must then be valid.
    boolean mayBeUsed = Stream.of("ZOOKEEPER_CONNECT", "zookeeper.connect")
        .anyMatch(bundle.set().siblings()::containsText);
    return mayBeUsed ? Relation.CLIENT : Relation.NONE;
  }

  private static boolean usesKafkaImageOrTools(Container container) {
    return container.image().kafkaImageFamily().hasKnownEntrypoint()
        || container.commandLine().stream()
            .flatMap(word -> PROGRAM_SEPARATOR.splitAsStream(word.text()))
            .anyMatch(program -> KafkaTool.of(program).isPresent());
  }

  private boolean isClient(Workload workload) {
    Stream<String> inline = workload.podSpec().scalarsAt().stream().map(YamlScalar::text);
    Stream<String> configured = ObjectReference.findAllIn(workload).stream()
        .flatMap(each ->
            bundle.set().find(each.kind(), workload.object().namespace(), each.name()).stream())
        .flatMap(object -> object.node().entriesAt("data").stream())
        .flatMap(entry -> Stream.of(entry.name(), entry.value().textAt()));
    return workload.allContainers().stream().anyMatch(WorkloadClassifier::namesKafka)
        || Stream.concat(inline, configured).anyMatch(CLIENT_SETTING.asPredicate());
  }

  private static boolean namesKafka(Container container) {
    String repository = container.image().repository();
    return KafkaMentions.foundIn(repository.substring(repository.lastIndexOf('/') + 1))
        || container.env().stream().anyMatch(variable -> KafkaMentions.foundIn(variable.name()));
  }
}
