package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretKeysTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      none | topics: [orders]
      scram-sha-512 | users: {shop: {}, Big_Shop: {}}
      mutual-tls | users: {shop: {}}
      oauth | users: {shop: {}}; oauth: {issuer: "https://sso.example.org/realms/shop", audience: kafka}
      scram-sha-512 | users: {shop: {}}; oauth: {issuer: "https://sso.example.org/realms/shop", audience: kafka}
      scram-sha-512 | users: {shop: {}}; listeners: {EXTERNAL: {port: 9097, for: clients, expose: {type: NodePort, host: k3s.lan, port: 30000}}}
      """)
  void listsTheKeysOfGeneratedSecrets(String authentication, String fields, @TempDir Path directory)
      throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields(
        ("tls: {secret: orders-tls}; authentication: " + authentication + "; " + fields)
            .split("; ", -1));
    CommittedCaState committed = new CommittedCaState(directory.resolve("ca.crt"), false, false);
    new SecretDirectory(directory, cluster, committed).generateMissingSecrets();
    Map<String, Set<String>> written = new HashMap<>();
    for (String name : new ClusterSecrets(cluster).secretNamesExceptCa()) {
      written.put(
          name, SecretManifest.readKeys(Files.readString(directory.resolve(name + ".yaml"))));
    }
    assertEquals(written, SecretKeys.of(cluster));
  }

  @Test
  void includesTheKeysThatCertManagerAdds() {
    Cluster cluster = SecuredCluster.withSpecFields(
        "tls: {certManager: {issuer: ca}}", "authentication: mutual-tls", "users: {shop: {}}");
    assertTrue(SecretKeys.of(cluster)
        .get("orders-user-shop")
        .containsAll(Set.of("ca.crt", "tls.key", "tls-combined.pem")));
  }
}
