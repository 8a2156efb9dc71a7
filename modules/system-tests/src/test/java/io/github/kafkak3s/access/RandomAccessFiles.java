package io.github.kafkak3s.access;

import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.TokenIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A seeded kafka.yaml with two team files. Each user has a line of its own. */
final class RandomAccessFiles {
  static final String TEAM_USER = "post";
  static final String OTHER_TEAM = "post.wages";

  private static final List<String> AUTHENTICATIONS =
      List.of("scram-sha-512", "mutual-tls", "oauth");
  private static final List<String> GRANTS = List.of(
      "reads: audit",
      "writes: audit",
      "reads: post.*, groups: post*",
      "writes: '*', transactions: totals-*",
      "streams: totals",
      "connect: totals",
      "mirrorFrom: old, writes: post.parcels",
      "superUser: true",
      "superUser: true, acls: [{type: deny, operations: [read, create, delete], resource: topic, name: post.*}]",
      "reads: '*', acls: [{type: deny, operations: read, resource: topic, name: audit}]",
      "acls: [{operations: [alter, alter-configs, delete], resource: topic, name: post.wages.*}]",
      "acls: [{operations: all, resource: topic, host: 192.0.2.1}]",
      "acls: [{operations: create, resource: cluster}]",
      "acls: [{operations: all, resource: cluster}]");
  private static final List<String> TEAM_GRANTS = List.of(
      "reads: post.parcels",
      "writes: post.p*",
      "reads: post.*",
      "writes: post.wages.paid",
      "groups: post.wages",
      "transactions: post.w*",
      "reads: post.parcels, writes: post.parcels",
      "superUser: true");
  private static final List<String> EXTRA_LISTENERS = List.of(
      "",
      "",
      "OPEN: {port: 9097, for: clients, authentication: none}",
      "OPEN: {port: 9097, for: clients, tls: false}",
      "PEERS: {port: 9094, for: brokers, authentication: none}");
  private static final String TEAM_HEADER = "apiVersion: kafka-k3s/v1\nkind: KafkaTeam\nspec:\n";

  private final Random random;
  private final String cluster;
  private final String settings;
  private final Map<String, String> users = new TreeMap<>();

  RandomAccessFiles(int seed, TokenIssuer issuer) throws GeneralSecurityException {
    // The first values of Random are similar for consecutive seeds.
    random = new Random(new SplittableRandom(seed).nextLong());
    cluster = pick(List.of("orders", "kafka", "exporter", TEAM_USER));
    String authentication = AUTHENTICATIONS.get(seed % AUTHENTICATIONS.size());
    StringBuilder text = new StringBuilder("""
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: %s, namespace: bus}
        include: [{path: post.yaml, prefixes: [post.]}, {path: wages.yaml, prefixes: [post.wages.]}]
        spec:
          version: %s
          nodePools: {pool: {replicas: 1, storage: {size: 10Gi}}}
          config: {transaction.state.log.num.partitions: 1}
          tls: {secret: nodes-tls}
          authentication: %s
          listeners: {SECURED: {port: 9095, for: clients}, %s}
          provisioner: {%s}
          topics: {audit: {partitions: 1}, post.parcels: {partitions: 1}}
        """.formatted(
            cluster,
            SampleBundles.RELEASE,
            authentication,
            pick(EXTRA_LISTENERS),
            pick(List.of("", "undeclaredUsers: revoke"))));
    if (authentication.equals("oauth")
        || (authentication.equals("scram-sha-512") && random.nextBoolean())) {
      text.append(
          ("  oauth: {issuer: '%1$s', jwksEndpointUrl: '%1$s/keys', tokenEndpointUrl: '%1$s/token',"
                  + " audience: kafka, usernameClaim: azp, certificateAuthority: '%2$s'}\n")
              .formatted(issuer.url(), issuer.caCertificatePem().replace('\n', ' ')));
    } else if (random.nextBoolean()) {
      text.append("  metrics: {}\n");
    }
    settings = text.toString();
    String ownName = pick(List.of(
        "pool",
        "provision",
        "backup",
        "restarter",
        cluster + "-pool-0",
        cluster.toUpperCase(Locale.ROOT)));
    for (String name : List.of(cluster, "ANONYMOUS", ownName, TEAM_USER)) {
      grant(name);
    }
  }

  /** Changes, deletes or removes each user. */
  void editUsers() {
    for (String name : List.copyOf(users.keySet())) {
      switch (random.nextInt(4)) {
        case 0 -> users.remove(name);
        case 1 -> users.put(name, "state: absent");
        default -> grant(name);
      }
    }
  }

  void write(Path project) throws IOException {
    StringBuilder platform = new StringBuilder(settings + "  users:\n");
    StringBuilder team = new StringBuilder(TEAM_HEADER + "  users:\n");
    users.forEach((name, fields) -> (name.equals(TEAM_USER) ? team : platform)
        .append("    %s: {%s}\n".formatted(name, fields)));
    Files.writeString(project.resolve("kafka.yaml"), platform);
    Files.writeString(project.resolve("post.yaml"), team);
    Files.writeString(
        project.resolve("wages.yaml"),
        TEAM_HEADER + "  topics: {post.wages.paid: {partitions: 1}}\n");
  }

  private void grant(String name) {
    if (name.equals(TEAM_USER)) {
      users.put(name, pick(TEAM_GRANTS));
    } else {
      users.put(
          name, name.equals(cluster) && random.nextBoolean() ? "superUser: true" : pick(GRANTS));
    }
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }
}
