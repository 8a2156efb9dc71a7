package io.github.kafkak3s.loopback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.secrets.CommittedCaState;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.TokenValidation;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import io.github.kafkak3s.operations.runbook.RunbookPage;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Runs the Kafka nodes of a kafka.yaml as local processes, using the generated bundle and the
 * Secrets that the {@code secrets} goal creates. Only addresses, paths and sizes differ from a real
 * deployment. The kafka.yaml can be replaced while the nodes run.
 */
public final class GeneratedCluster implements AutoCloseable {
  /** The path prefix under which pods mount ConfigMaps and Secrets. */
  private static final String MOUNT_PREFIX = "/etc/kafka-";

  private static final String DATA_DIRECTORY = "/var/lib/kafka/";

  /** The maximum time that a rolling update waits for replicas to catch up. */
  private static final long MIN_READY_MILLIS = 30_000;

  private static final int MAX_PROVISIONER_RUNS = 10;

  /** The exit codes after which the provisioner is not run again. */
  private static final Set<Integer> FINAL_EXIT_CODES = Set.of(0, 2);

  private final BareNodeEnvironment machine;

  /** The names of all pods, including pods added by a later scale-up. */
  private final List<String> pods;

  private final Map<String, BareNode> nodes = new LinkedHashMap<>();
  private Cluster cluster;
  private Bundle bundle;
  private List<YamlNode> objects;
  private LoopbackClient client;
  private volatile Process provisioning;
  private int logs;

  private GeneratedCluster(String release, String kafkaYaml, List<String> formerHosts)
      throws Exception {
    compile(kafkaYaml, Optional.empty());
    pods = nodes().stream().map(ClusterNode::podName).toList();
    List<String> names = new ArrayList<>();
    for (ClusterNode node : nodes()) {
      String beforeDomain = node.host().substring(0, node.host().indexOf(".svc."));
      String former = names.size() < formerHosts.size() ? formerHosts.get(names.size()) : "";
      names.add(String.join(
          " ",
          node.host(),
          beforeDomain,
          node.podName(),
          cluster.bootstrapHost(),
          cluster.bootstrapHost().replaceFirst("\\.svc\\..*", ".svc"),
          cluster.bootstrapHost().split("\\.")[0],
          former));
    }
    machine = BareNodeEnvironment.of(release, names);
  }

  /** Prepares the Kafka nodes for a release without starting them. */
  public static GeneratedCluster of(String release, String kafkaYaml) throws Exception {
    return of(release, kafkaYaml, List.of());
  }

  /**
   * Prepares the Kafka nodes without starting them. Each node is also reachable under its entry in
   * {@code formerHosts}, which is the host name of the node that used the same disk before.
   */
  public static GeneratedCluster of(String release, String kafkaYaml, List<String> formerHosts)
      throws Exception {
    GeneratedCluster made = new GeneratedCluster(release, kafkaYaml, formerHosts);
    try {
      made.configureNodesFromBundle();
      return made;
    } catch (Exception e) {
      made.close();
      throw e;
    }
  }

  /**
   * Prepares a cluster that will be scaled up.
   *
   * @param finalKafkaYaml a kafka.yaml for the cluster at its final size
   */
  public static GeneratedCluster forScaleUp(String release, String kafkaYaml, String finalKafkaYaml)
      throws Exception {
    GeneratedCluster made = new GeneratedCluster(release, finalKafkaYaml, List.of());
    try {
      made.compile(kafkaYaml, Optional.empty());
      made.configureNodesFromBundle();
      return made;
    } catch (Exception e) {
      made.close();
      throw e;
    }
  }

  private void compile(String kafkaYaml, Optional<Path> committed) throws IOException {
    Path base = Files.createDirectories(Path.of("target/test-bundles/emitted").toAbsolutePath());
    Path file = Files.writeString(base.resolve("kafka.yaml"), kafkaYaml);
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(
            new SourceFiles(base, file),
            committed
                .map(deploy -> CommittedBundles.of(deploy, "deploy"))
                .orElse(CommittedBundles.NONE),
            CompileOptions.NONE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    bundle = compilation.bundles().get(0);
    objects =
        bundle.files().values().stream().map(GeneratedCluster::parseManifest).toList();
    cluster = ClusterResolver.resolve(
            compilation.files().get(bundle.directory()),
            new OptionCatalogues(),
            findings,
            new ArrayList<>())
        .orElseThrow();
    assertEquals(List.of(), GoldenBundles.unexpectedFindings(findings));
  }

  private List<ClusterNode> nodes() {
    return cluster.pools().stream().flatMap(pool -> pool.nodes().stream()).toList();
  }

  public BareNodeEnvironment machine() {
    return machine;
  }

  public Bundle bundle() {
    return bundle;
  }

  public List<YamlNode> objectsOfKind(String kind) {
    return objects.stream().filter(object -> object.textAt("kind").equals(kind)).toList();
  }

  private static YamlNode parseManifest(String text) {
    return YamlReader.readSingleDocument("manifest", text, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  /** Switches to another kafka.yaml. Kafka nodes pick up the new files when they restart. */
  public void switchKafkaYaml(String kafkaYaml) throws Exception {
    Path committed = machine.directory().resolve("deploy");
    CaseFiles.replaceContents(committed.resolve(bundle.directory()), bundle.files());
    compile(kafkaYaml, Optional.of(committed));
    configureNodesFromBundle();
  }

  private void configureNodesFromBundle() throws Exception {
    if (cluster.security().isPresent()) {
      mountSecrets(cluster.security().get());
    }
    for (YamlNode map : objectsOfKind("ConfigMap")) {
      if (map.at("data") instanceof YamlMap data) {
        for (YamlMap.Entry entry : data.entries()) {
          writeMountedFile("k3s/" + entry.name(), data.textAt(entry.name()));
        }
      }
    }
    for (ClusterNode node : nodes()) {
      String pod = node.podName();
      PropertiesLines options = localServerConfig(node);
      if (nodes.containsKey(pod)) {
        nodes.get(pod).configure(options);
      } else {
        Path directory = machine.directory().resolve(pod);
        nodes.put(pod, new BareNode(machine, address(pod), directory, options));
      }
      kafkaOpts(pod).ifPresent(nodes.get(pod)::configureJvm);
    }
  }

  /** Returns the {@code KAFKA_OPTS} that the command of a pod sets. */
  private Optional<String> kafkaOpts(String pod) {
    return objectsOfKind("StatefulSet").stream()
        .filter(set -> pod.startsWith(set.textAt("metadata", "name") + "-"))
        .flatMap(
            set -> set.scalarsAt("spec", "template", "spec", "containers", "0", "command").stream())
        .map(YamlScalar::text)
        .filter(word -> word.startsWith("KAFKA_OPTS="))
        // Drop the readiness agent, because in these tests a node counts as ready once its port is
        // open.
        .map(word -> word.substring("KAFKA_OPTS=".length())
            .replaceAll("-javaagent:\\S+", "")
            .strip())
        .filter(options -> !options.isEmpty())
        .findFirst();
  }

  private String address(String pod) {
    return machine.address(pods.indexOf(pod));
  }

  private PropertiesLines localServerConfig(ClusterNode node) throws IOException {
    String pod = node.podName();
    String disks = volumeDirectory(pod).getParent() + "/";
    // A controller advertises the host that it binds to, which must be a name in its certificate.
    String text = Files.readString(mountedPath("k3s/" + pod + ".properties"))
        .replace("://:", "://" + node.host() + ":")
        .replace(DATA_DIRECTORY, disks);
    PropertiesLines options = new PropertiesLines(text.lines().toList());
    for (String small : BareNodes.FAST_TEST_SETTINGS) {
      int equals = small.indexOf('=');
      options = options.with(small.substring(0, equals), small.substring(equals + 1));
    }
    for (YamlNode set : objectsOfKind("StatefulSet")) {
      for (String argument : set.textsAt("spec", "template", "spec", "containers", "0", "args")) {
        if (argument.endsWith("=" + TokenValidation.HANDLER_CLASS)) {
          options = options.with(argument.split("=", 3)[1], TokenValidation.HANDLER_CLASS);
        }
      }
    }
    return options;
  }

  /** Returns a pod's config as generated, without the settings that speed up tests. */
  public PropertiesLines generatedConfig(String pod) throws IOException {
    return new PropertiesLines(Files.readAllLines(mountedPath("k3s/" + pod + ".properties")));
  }

  public Path volumeDirectory(String pod) throws IOException {
    Path volumes = machine.directory().resolve(pod).resolve("volumes");
    return Files.createDirectories(volumes).resolve("data");
  }

  private Path mountedPath(String name) {
    return machine.directory().resolve("etc/kafka-" + name);
  }

  /** Writes a ConfigMap or Secret file, rewriting mount paths in its text to local paths. */
  private Path writeMountedFile(String name, String text) throws IOException {
    Path file = mountedPath(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text.replace(MOUNT_PREFIX, mountedPath("").toString()));
  }

  /**
   * Creates any missing Secrets, as the {@code secrets} goal does, and mounts them. If the goal
   * first needs existing Secrets from the cluster, this method fetches them with the command that
   * the goal prints.
   */
  private void mountSecrets(Security security) throws Exception {
    Path committed = machine.directory().resolve("ca.crt");
    SecretDirectory directory = new SecretDirectory(
        localSecretsDirectory(),
        cluster,
        new CommittedCaState(committed, Files.exists(committed), false));
    if (directory.mustFetchExistingSecrets()) {
      assertThrows(GeneralSecurityException.class, directory::generateMissingSecrets);
      Path log = newLogFile("fetch");
      Process shell = machine.launch(
          List.of("sh", "-ec", directory.fetchCommand(localSecretsDirectory().toString())),
          machine.directory(),
          Map.of("PATH", clusterSecretsDirectory() + File.pathSeparator + System.getenv("PATH")),
          log);
      assertEquals(0, shell.waitFor(), Files.readString(log));
    }
    directory.generateMissingSecrets();
    if (security.issuer().isPresent() && !Files.exists(localSecretFile(security.secretName()))) {
      YamlNode asked = objectsOfKind("Certificate").get(0).at("spec");
      List<String> names =
          asked.scalarsAt("dnsNames").stream().map(YamlScalar::text).toList();
      TlsIdentity identity =
          clusterCa().issue(subjectWithCommonName(asked.textAt("commonName")), names, List.of());
      Map<String, String> data = Map.of(
          "tls.crt", identity.chainPem(),
          "tls.key", identity.keyPem(Optional.empty()),
          "ca.crt", TlsIdentity.toPem(clusterCa().certificate()));
      Files.writeString(
          localSecretFile(security.secretName()), YamlWriter.write(Map.of("stringData", data)));
    }
    for (String key : List.of("tls.crt", "tls.key", "ca.crt")) {
      writeMountedFile("k3s-tls/" + key, readSecretValue(security.secretName(), key));
    }
    for (User user : security.presentUsers()) {
      if (security.hasPasswordUsers()) {
        String name = User.secretName(cluster.name(), user.name());
        writeMountedFile("k3s-passwords/" + user.name(), readSecretValue(name, "password"));
      }
    }
  }

  /**
   * Deletes the local Secret files to simulate a fresh clone of the project. A stub {@code kubectl
   * get} still returns the Secrets in the API server's format.
   */
  public void simulateFreshClone() throws IOException {
    Files.createDirectory(clusterSecretsDirectory());
    for (File file :
        localSecretsDirectory().toFile().listFiles((directory, name) -> name.endsWith(".yaml"))) {
      YamlNode secret = parseManifest(Files.readString(file.toPath()));
      Map<String, String> data = new LinkedHashMap<>();
      for (YamlMap.Entry entry : ((YamlMap) secret.at("stringData")).entries()) {
        byte[] value = secret.textAt("stringData", entry.name()).getBytes(StandardCharsets.UTF_8);
        data.put(entry.name(), Base64.getEncoder().encodeToString(value));
      }
      String name = secret.textAt("metadata", "name");
      Map<String, Object> answer =
          Map.of("kind", "Secret", "metadata", Map.of("name", name, "uid", "1"), "data", data);
      Files.writeString(clusterSecretsDirectory().resolve(name), YamlWriter.write(answer));
      Files.delete(file.toPath());
    }
    Path kubectl = Files.writeString(clusterSecretsDirectory().resolve("kubectl"), """
        #!/bin/sh
        printf 'apiVersion: v1\\nkind: List\\nitems:\\n'
        cd "$(dirname "$0")"
        for name; do [ ! -f "$name" ] || sed 's/^/  /; 1s/^ /-/' "$name"; done
        """);
    assertTrue(kubectl.toFile().setExecutable(true));
  }

  private Path clusterSecretsDirectory() {
    return machine.directory().resolve("in-cluster");
  }

  private Path localSecretsDirectory() {
    return machine.directory().resolve("secrets");
  }

  private Path localSecretFile(String name) {
    return localSecretsDirectory().resolve(name + ".yaml");
  }

  private String readSecretValue(String secret, String key) throws IOException {
    YamlNode read = parseManifest(Files.readString(localSecretFile(secret)));
    String fetched = read.textAt("data", key);
    return fetched.isEmpty()
        ? read.textAt("stringData", key)
        : new String(Base64.getDecoder().decode(fetched), StandardCharsets.UTF_8);
  }

  /** Renews the Kafka nodes' certificate, which they load on their next restart. */
  public void renewCertificate() throws Exception {
    Files.delete(localSecretFile(cluster.security().orElseThrow().secretName()));
    mountSecrets(cluster.security().orElseThrow());
  }

  /**
   * Installs a certificate for the Kafka nodes that is signed by {@code signer}, and makes the
   * nodes trust the given CAs. The certificate is also valid for their IP addresses.
   */
  public void installCertificate(CertificateAuthority signer, CertificateAuthority... trustedCas)
      throws Exception {
    List<String> addresses = pods.stream().map(this::address).toList();
    TlsIdentity identity =
        signer.issue(subjectWithCommonName(cluster.name()), cluster.hostNames(), addresses);
    writeMountedFile("k3s-tls/tls.crt", identity.chainPem());
    writeMountedFile("k3s-tls/tls.key", identity.keyPem(Optional.empty()));
    writeMountedFile("k3s-tls/ca.crt", toPemCertificates(trustedCas));
  }

  private static String toPemCertificates(CertificateAuthority... authorities)
      throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (CertificateAuthority each : authorities) {
      text.append(TlsIdentity.toPem(each.certificate()));
    }
    return text.toString();
  }

  /**
   * Returns the cluster's CA. If the {@code secrets} goal has not created a CA, this method creates
   * one to simulate cert-manager.
   */
  public CertificateAuthority clusterCa() throws IOException, GeneralSecurityException {
    String name = cluster.name() + "-ca";
    if (!Files.exists(localSecretFile(name))) {
      TlsIdentity identity =
          CertificateAuthority.createForCluster(cluster.name()).identity();
      Map<String, String> data =
          Map.of("tls.crt", identity.chainPem(), "tls.key", identity.keyPem(Optional.empty()));
      Files.writeString(localSecretFile(name), YamlWriter.write(Map.of("stringData", data)));
    }
    return CertificateAuthority.fromPem(
        readSecretValue(name, "tls.crt"), readSecretValue(name, "tls.key"));
  }

  private static X500Principal subjectWithCommonName(String name) {
    return new X500Principal("CN=" + name);
  }

  /** Formats a new pod's empty disk by running the bundle's script. */
  public void formatDisk(String pod) throws Exception {
    BareNode.ProcessResult ended = startInitContainer(pod).awaitExit();
    assertEquals(0, ended.exitCode(), ended::toString);
  }

  /** Starts the init container of a pod. */
  public InitContainer startInitContainer(String pod) throws IOException {
    logs++;
    return new InitContainer(
        machine,
        machine.directory().resolve("init-" + logs),
        configMapOf(pod),
        pod,
        nodes.get(pod).options(),
        volumeDirectory(pod).getParent());
  }

  private YamlNode configMapOf(String pod) {
    return objectsOfKind("ConfigMap").stream()
        .filter(map -> !map.textAt("data", pod + ".properties").isEmpty())
        .findFirst()
        .orElseThrow();
  }

  public String formatPolicy(String pod) {
    return configMapOf(pod).textAt("data", "format.policy");
  }

  /** Formats and starts new pods without waiting for them to become ready. */
  public void startNewPods(List<String> pods) throws Exception {
    for (String pod : pods) {
      formatDisk(pod);
      nodes.get(pod).start();
    }
  }

  /** Formats and starts every node, and waits until all are ready. */
  public void formatAndStartAll() throws Exception {
    for (BareNode node : nodes.values()) {
      assertEquals(0, node.tryFormat(cluster.clusterId(), "--ignore-formatted").exitCode());
      node.start();
    }
    for (BareNode node : nodes.values()) {
      awaitReady(node);
    }
  }

  public Map<String, BareNode> nodesByPodName() {
    return Collections.unmodifiableMap(nodes);
  }

  public BareNode node(String pod) {
    return nodes.get(pod);
  }

  /** Waits until a node's first listener, which the bundle's probes check, accepts connections. */
  public static void awaitReady(BareNode node) throws IOException, InterruptedException {
    String first = CommaList.split(node.options().get("listeners")).get(0);
    node.awaitPort(ListenerAddress.parse(first).orElseThrow().port());
  }

  /**
   * Performs a rolling update from the last pod to the first. Clients must be able to write while
   * each pod is down and after it restarts. Afterwards, the longest gap of each client is that of
   * the update.
   */
  public void runRollingUpdate(LiveTraffic... traffic) throws Exception {
    List<BareNode> all = new ArrayList<>(nodes.values());
    Collections.reverse(all);
    for (LiveTraffic each : traffic) {
      each.takeLongestGapMillis();
    }
    for (BareNode node : all) {
      node.stop();
      for (LiveTraffic each : traffic) {
        each.awaitWrites();
      }
      node.start();
      awaitReady(node);
      for (LiveTraffic each : traffic) {
        each.awaitReplicasAndVotersInSync(MIN_READY_MILLIS);
        each.awaitWrites();
      }
    }
  }

  /**
   * Runs the provisioner, retrying if it fails temporarily or is killed. Returns its last output.
   */
  public String runProvisioner() {
    String said = "";
    for (YamlNode deployment : objectsOfKind("Deployment")) {
      List<String> arguments =
          deployment.scalarsAt("spec", "template", "spec", "containers", "0", "args").stream()
              .map(word -> word.text().replace(MOUNT_PREFIX, mountedPath("").toString()))
              .toList();
      if (!deployment
          .textAt("spec", "template", "spec", "containers", "0", "name")
          .equals("provision")) {
        continue; // skip the exporter and the restarter
      }
      List<String> command =
          machine.buildCommandLine("-Xmx64m", "io.github.kafkak3s.provision.Provision", arguments);
      BareNode.ProcessResult ended = runProvisionerOnce(command, newLogFile("provision"));
      for (int run = 1;
          !FINAL_EXIT_CODES.contains(ended.exitCode()) && run < MAX_PROVISIONER_RUNS;
          run++) {
        ended = runProvisionerOnce(command, newLogFile("provision"));
      }
      assertEquals(0, ended.exitCode(), ended::toString);
      // Strip the Kafka client's log lines, which go to the same file.
      said = ended.output().replaceAll("(?m)^\\[.*\n", "");
    }
    return said;
  }

  private BareNode.ProcessResult runProvisionerOnce(List<String> command, Path log) {
    try {
      provisioning = machine.launch(command, machine.directory(), Map.of(), log);
      int exit = provisioning.onExit().orTimeout(15, TimeUnit.MINUTES).join().exitValue();
      return new BareNode.ProcessResult(exit, Files.readString(log));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the provisioner if it is running; {@link #runProvisioner} then retries it. */
  public void killProvisioner() {
    Optional.ofNullable(provisioning).ifPresent(Process::destroyForcibly);
  }

  /**
   * Starts a program with its own class path on the cluster network, appending its output to a
   * file.
   */
  public Process launchProgram(List<Path> jars, String mainClass, List<String> arguments, Path log)
      throws IOException {
    List<String> command =
        new ArrayList<>(machine.buildCommandLine("-Xmx256m", mainClass, arguments));
    String path = Stream.concat(jars.stream(), Stream.of(Classpath.locationOf(ParentWatch.class)))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
    // Add a second -cp option, which overrides the first because the JVM uses the last occurrence.
    command.addAll(command.indexOf(ParentWatch.class.getName()), List.of("-cp", path));
    return machine.launch(command, machine.directory(), Map.of(), log);
  }

  private Path newLogFile(String name) {
    logs++;
    return machine.directory().resolve(name + "-" + logs + ".log");
  }

  /** Returns the {@code client.properties} file from a generated Secret. */
  public Path clientConfigFromSecret(String secret) throws IOException {
    return clientConfigFromSecret(secret, "client.properties");
  }

  /** Returns the named client config file from a Secret. */
  public Path clientConfigFromSecret(String secret, String file) throws IOException {
    return writeMountedFile("client/" + secret + "/" + file, readSecretValue(secret, file));
  }

  /**
   * Starts an external client that can resolve only the given names, each of which is a line of a
   * hosts file.
   */
  public LoopbackClient connectExternalClient(List<String> names) throws IOException {
    Path hosts = Files.write(machine.directory().resolve("hosts-outside"), names);
    Path log = newLogFile("outside");
    String main = LoopbackClientMain.class.getName();
    return new LoopbackClient(machine.startExternalClient(hosts, main, List.of("", ""), log), log);
  }

  /** Returns a Secret's client config with the password replaced by a wrong password. */
  public Path clientConfigWithWrongPassword(String secret) throws IOException {
    String right = readSecretValue(secret, "client.properties");
    return writeMountedFile(
        "client/wrong", right.replace(readSecretValue(secret, "password"), "wrong"));
  }

  /** Returns a client config that authenticates with the given OAuth token. */
  public Path clientConfigWithToken(String secret, String token) throws IOException {
    Path file = Files.writeString(machine.directory().resolve("token-" + token.hashCode()), token);
    Properties options = new Properties();
    options.load(new StringReader(readSecretValue(secret, "client-oauth.properties")));
    options.put("sasl.oauthbearer.token.endpoint.url", file.toUri().toString());
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
    Map<String, String> texts = new LinkedHashMap<>();
    options.forEach((key, value) -> texts.put((String) key, (String) value));
    return writeMountedFile(
        "client/with-token-" + token.hashCode(), PropertiesText.serialize(texts));
  }

  /** Returns a plaintext client config for a port of the bootstrap host. */
  public Path plaintextClientConfig(int port) throws IOException {
    return plaintextClientConfig(cluster.bootstrapHost() + ":" + port);
  }

  /** Returns a plaintext client config for the given {@code host:port}. */
  public Path plaintextClientConfig(String server) throws IOException {
    return writeMountedFile("client/" + server.replace(':', '-'), "bootstrap.servers=" + server);
  }

  /** Returns a TLS client config that trusts the given CAs and does not authenticate. */
  public Path clientConfigTrusting(int port, CertificateAuthority... authorities)
      throws IOException, GeneralSecurityException {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("bootstrap.servers", cluster.bootstrapHost() + ":" + port);
    options.put("security.protocol", "SSL");
    options.put("ssl.truststore.type", "PEM");
    options.put("ssl.truststore.certificates", toPemCertificates(authorities));
    return writeMountedFile("client/trusting", PropertiesText.serialize(options));
  }

  /**
   * Returns a client config that trusts the cluster CA and has a client certificate.
   *
   * @param isFromOtherCa whether the certificate is signed by a different CA with the same name
   */
  public Path clientConfigWithCertificate(String name, int port, boolean isFromOtherCa)
      throws IOException, GeneralSecurityException {
    CertificateAuthority authority = clusterCa();
    CertificateAuthority signer =
        isFromOtherCa ? authority.createUnrelatedCaWithSameName() : authority;
    TlsIdentity identity = signer.issue(subjectWithCommonName(name), List.of(), List.of());
    Map<String, String> options = new LinkedHashMap<>();
    options.put("bootstrap.servers", nodes().get(nodes().size() - 1).host() + ":" + port);
    options.put("security.protocol", "SSL");
    options.put("ssl.truststore.type", "PEM");
    options.put("ssl.truststore.certificates", TlsIdentity.toPem(authority.certificate()));
    options.put("ssl.keystore.type", "PEM");
    options.put("ssl.keystore.certificate.chain", identity.chainPem());
    options.put("ssl.keystore.key", identity.keyPem(Optional.empty()));
    return writeMountedFile(
        "client/" + name + port + isFromOtherCa, PropertiesText.serialize(options));
  }

  /**
   * Returns a shell whose stub {@code kubectl exec} uses the ConfigMap's client and server configs.
   */
  public LoopbackKubectl kubectl() throws IOException {
    LoopbackKubectl kubectl = new LoopbackKubectl(machine);
    Path client = mountedPath("k3s/client.properties");
    if (Files.exists(client)) {
      kubectl.mountPropertiesFile("client", new PropertiesLines(Files.readAllLines(client)));
    }
    for (String pod : nodes.keySet()) {
      String disks = volumeDirectory(pod).getParent() + "/";
      String text = Files.readString(mountedPath("k3s/" + pod + ".properties"))
          .replace(DATA_DIRECTORY, disks);
      kubectl.mountPropertiesFile(pod, new PropertiesLines(text.lines().toList()));
    }
    return kubectl;
  }

  /**
   * Returns a documentation page as {@code explain} prints it for this cluster and the given pod.
   */
  public Runbook runbook(String page, String pod) throws IOException {
    ManifestSet set = ManifestSet.of(bundle, "deploy/" + bundle.directory(), new Findings());
    ManifestModel model = ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
    String name = Runbook.pageName(page);
    String text = AgentVariant.read(name, RulePages::readPage)
        .filter(variant -> !new CommittedManifests(model).omitsAgent())
        .orElse(Files.readString(CaseFiles.repositoryRoot().resolve(page)));
    String adapted = RunbookPage.adaptRunbook(name, text, model, Optional.of(pod));
    return Runbook.of(page, adapted.replace("<topic>", "orders").replace("<group>", "billing"));
  }

  /** Returns a client that uses the given config file. Its requests time out after 10 s. */
  public LoopbackClient connectWithConfig(Path file) throws IOException, InterruptedException {
    if (client == null) {
      Path log = newLogFile("client");
      String main = LoopbackClientMain.class.getName();
      List<String> command = new ArrayList<>(
          List.of("/usr/bin/env", "OAUTH_CLIENT_SECRET=" + TokenIssuer.CLIENT_SECRET));
      command.addAll(machine.buildCommandLine("-Xmx96m", main, List.of("", "")));
      client = new LoopbackClient(machine.startChild(command, log), log);
    }
    client.loadConfig(file);
    client.setClientConfigs(
        "default.api.timeout.ms=10000",
        "request.timeout.ms=8000",
        "delivery.timeout.ms=10000",
        "max.block.ms=10000",
        "linger.ms=0");
    return client;
  }

  /** Starts producing to and consuming from a topic with the given client config. */
  public LiveTraffic startTraffic(String topic, Path client)
      throws IOException, InterruptedException {
    Path log = newLogFile("traffic");
    List<String> arguments = List.of(client.toString(), Long.toString(System.currentTimeMillis()));
    return LiveTraffic.start(
        machine.startChild("-Xmx96m", LiveTraffic.CLIENT_MAIN_CLASS, arguments, log), log, topic);
  }

  @Override
  public void close() throws IOException {
    if (client != null) {
      client.close();
    }
    machine.close();
  }
}
