package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates the topics of a run, and discovers the topics that its commits add. */
final class TopicWatcher {
  private final KafkaClients clients;
  private final List<WorkloadTopic> topicsToCreate;
  private final Set<String> topics = ConcurrentHashMap.newKeySet();

  TopicWatcher(KafkaClients clients, List<WorkloadTopic> topicsToCreate) {
    this.clients = clients;
    this.topicsToCreate = topicsToCreate;
  }

  /** Returns every topic of the run that has ever existed. */
  Set<String> topics() {
    return new TreeSet<>(topics);
  }

  void run() throws ExecutionException, InterruptedException {
    try (Admin admin = clients.admin()) {
      while (true) {
        admin.listTopics().names().get().stream()
            .filter(name -> name.startsWith(clients.prefix()))
            .forEach(topics::add);
        for (WorkloadTopic topic : topicsToCreate) {
          String name = clients.nameOf(topic);
          if (!topics.contains(name)) {
            NewTopic request = new NewTopic(
                name,
                Optional.of(WorkloadTopic.PARTITIONS),
                topic.replicas().map(Integer::shortValue));
            admin.createTopics(List.of(request.configs(topic.config()))).all().get();
            topics.add(name);
          }
        }
        Thread.sleep(3000);
      }
    }
  }
}
