package io.github.kafkak3s.access;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Utils;

/**
 * Deploys two commits to a broker, and compares each client's access with the plans. The generated
 * security settings are used as they are, except that host names are not verified.
 */
final class AccessScenario {
  private final ProjectBroker broker;
  private final AccessProject project;
  private final StatedAccess stated = new StatedAccess();
  private final List<String> differences = new ArrayList<>();
  private int attempts;
  private int successes;

  AccessScenario(Path root, String address) throws IOException {
    project = new AccessProject(root);
    broker = new ProjectBroker(root, address, project);
  }

  /** Returns the differences between the plans and the broker. */
  List<String> run(RandomAccessFiles files) throws Exception {
    project.commit(files).forEach(stated::read);
    try {
      broker.start();
      try (ProbingClient superUser = new ProbingClient(broker.load(broker.provisionerConfig()))) {
        provision(superUser, "first");
        compareUsers(superUser);
        compareAnonymousClients(broker.load(broker.config()), superUser);
        files.editUsers();
        project.commit(files).forEach(stated::read);
        provision(superUser, "second");
        compareUsers(superUser);
      }
    } finally {
      broker.stop();
    }
    return differences;
  }

  String summary() {
    return successes + " of " + attempts + " operations allowed";
  }

  private void provision(ProbingClient superUser, String commit) throws Exception {
    broker.provision(Set.of(0));
    // A broker applies metadata in order, so it has the ACLs once it serves a later topic.
    superUser.perform(new Attempt("create", "topic", commit));
    superUser.perform(new Attempt("write", "topic", commit));
    for (String topic : Attempt.TOPICS) {
      superUser.perform(new Attempt("write", "topic", topic));
    }
  }

  private void compareUsers(ProbingClient superUser) throws Exception {
    for (Map.Entry<String, Map<String, String>> secret : project.secretsByUser().entrySet()) {
      String user = secret.getKey();
      for (String file : List.of("client.properties", "client-oauth.properties")) {
        if (secret.getValue().containsKey(file)) {
          Properties credentials = broker.load(secret.getValue().get(file));
          List<Attempt> allowed = probe(credentials, superUser);
          boolean isRevoked =
              stated.isDeleted(user) && "SCRAM-SHA-512".equals(credentials.get("sasl.mechanism"));
          compare(
              "user " + user + " (" + file + ")",
              allowed,
              attempt -> !isRevoked && stated.allows(user, attempt));
          if (user.equals(RandomAccessFiles.TEAM_USER)) {
            report(
                "user " + user + " exceeds its team's limit",
                allowed,
                AccessScenario::isOutsideTeam);
          }
        }
      }
    }
  }

  private static boolean isOutsideTeam(Attempt attempt) {
    return !attempt.name().startsWith(RandomAccessFiles.TEAM_USER)
        || attempt.name().startsWith(RandomAccessFiles.OTHER_TEAM);
  }

  /** SASL listeners are skipped, because a client without SASL only times out there. */
  private void compareAnonymousClients(Properties config, ProbingClient superUser)
      throws Exception {
    Map<String, String> protocols =
        Utils.parseMap(config.getProperty("listener.security.protocol.map"), ":", ",");
    for (Map.Entry<String, String> listener :
        Utils.parseMap(config.getProperty("listeners"), "://", ",").entrySet()) {
      String name = listener.getKey();
      if (name.startsWith("CONTROLLER") || protocols.get(name).startsWith("SASL")) {
        continue;
      }
      Properties client =
          broker.load(broker.provisionerConfig().replaceAll("ssl\\.keystore.*", ""));
      client.put("bootstrap.servers", listener.getValue());
      client.put("security.protocol", protocols.get(name));
      compare(
          "a client without credentials on " + name,
          probe(client, superUser),
          attempt -> stated.isOpen(name));
    }
  }

  private static List<Attempt> probe(Properties credentials, ProbingClient superUser)
      throws Exception {
    try (ProbingClient client = new ProbingClient(credentials)) {
      return client.tryAll(superUser);
    }
  }

  private void compare(String client, List<Attempt> allowed, Predicate<Attempt> isStated) {
    attempts += Attempt.all().size();
    successes += allowed.size();
    report(client + " has access that no plan shows", allowed, isStated.negate());
    report(
        client + " lacks planned access",
        Attempt.all(),
        isStated.and(attempt -> !allowed.contains(attempt)));
  }

  private void report(String problem, List<Attempt> candidates, Predicate<Attempt> isWrong) {
    List<Attempt> wrong = candidates.stream().filter(isWrong).toList();
    if (!wrong.isEmpty()) {
      differences.add(problem + ": " + wrong);
    }
  }
}
