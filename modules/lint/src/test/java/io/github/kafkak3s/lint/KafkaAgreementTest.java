package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.SettingsCluster.Pool;
import io.github.kafkak3s.lint.SettingsCluster.Quorum;
import io.github.kafkak3s.lint.SettingsCluster.Style;
import io.github.kafkak3s.manifests.LintContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Removes, empties or misspells each setting of the {@link SoundClusters} in turn, and compares
 * lint with Kafka's own validation. If Kafka rejects a pod's config, lint must report an error that
 * stops the pod. If Kafka accepts all configs, lint must not report that Kafka rejects one.
 */
@Tag("slow")
class KafkaAgreementTest {
  /** The rule about pods that start with a valid config, but then deny each other access. */
  private static final String LOCKOUT_RULE = "KK8012";

  /** Matches the settings whose values only a file or a client can show to be wrong. */
  private static final Pattern OPAQUE_VALUES =
      Pattern.compile(".*(password|location|jaas\\.config)|log\\.dirs|super\\.users");

  /** Matches the words and numbers of a value, apart from references and parts of host names. */
  private static final Pattern WORD =
      Pattern.compile("(?<=^|[,:])[\\w-]+(?=$|[,:@])|(?<=\\.)[A-Z]\\w+$|\\$\\(INDEX\\)");

  @TempDir
  Path directory;

  private record Case(String name, SettingsCluster cluster, Style style) {
    List<String> configs() {
      return cluster.serverConfigs(style);
    }
  }

  /** Returns the oldest and the newest release whose jars {@code tools/testing} resolves. */
  static List<KafkaRelease> releases() {
    List<KafkaRelease> all = KafkaReleases.all().stream()
        .filter(release -> Classpath.exists("kafka-" + release.version()))
        .toList();
    return List.of(all.get(0), all.get(all.size() - 1));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void reportsTheConfigsThatKafkaRejects(KafkaRelease release) throws Exception {
    List<Case> sound = soundCases(release);
    List<Case> changed =
        sound.stream().flatMap(each -> mistakesIn(each).stream()).toList();
    Map<String, String> verdicts =
        validateWithKafka(release, Stream.concat(sound.stream(), changed.stream()));
    List<RegisteredRule> rules = RegisteredRule.gateRules();
    for (Case each : sound) {
      assertEquals(Optional.empty(), findRejection(each, verdicts), each.name());
      assertEquals(List.of(), startupErrors(each, release, rules), each.name());
    }

    List<String> disagreements = new ArrayList<>();
    int rejected = 0;
    for (Case each : changed) {
      Optional<String> rejection = findRejection(each, verdicts);
      List<Finding> errors = startupErrors(each, release, rules);
      if (rejection.isEmpty()) {
        errors.stream()
            .filter(error -> !error.rule().id().equals(LOCKOUT_RULE))
            .forEach(error -> disagreements.add(each.name() + ": only lint reports " + error));
      } else {
        rejected++;
        if (errors.isEmpty()) {
          disagreements.add(each.name() + ": only Kafka reports " + rejection.get());
        }
      }
    }

    System.out.println(
        "Kafka " + release.version() + " rejects " + rejected + " of " + changed.size() + " cases");
    assertEquals("", String.join("\n", disagreements));
    assertTrue(
        rejected > 100 && changed.size() - rejected > 100, rejected + " of " + changed.size());
  }

  private static List<Case> soundCases(KafkaRelease release) {
    List<Case> cases = new ArrayList<>();
    for (SettingsCluster cluster : SoundClusters.ALL) {
      if (cluster.quorum() != Quorum.ZOOKEEPER || !release.isAtLeast(Threshold.KRAFT_ONLY)) {
        cluster
            .styles()
            .forEach(style -> cases.add(new Case(cluster.name() + ", " + style, cluster, style)));
      }
    }
    return cases;
  }

  private static List<Case> mistakesIn(Case sound) {
    List<Case> cases = new ArrayList<>();
    for (Pool pool : sound.cluster().pools()) {
      for (String property : pool.settings().keySet()) {
        for (Map<String, String> replacement :
            replacementsOf(property, pool.settings().get(property))) {
          Map<String, String> settings = new LinkedHashMap<>(pool.settings());
          settings.remove(property);
          settings.putAll(replacement);
          cases.add(new Case(
              "%s, %s: %s becomes %s".formatted(sound.name(), pool.name(), property, replacement),
              sound.cluster().with(pool, settings),
              sound.style()));
        }
      }
    }
    return cases;
  }

  private static List<Map<String, String>> replacementsOf(String property, String value) {
    List<Map<String, String>> replacements = new ArrayList<>();
    replacements.add(Map.of());
    replacements.add(Map.of(property.substring(0, property.length() - 1), value));
    if (!property.endsWith("password")) {
      replacements.add(Map.of(property, ""));
    }
    if (!OPAQUE_VALUES.matcher(property).matches()) {
      WORD.matcher(value)
          .results()
          .map(word -> value.substring(0, word.end()) + "X" + value.substring(word.end()))
          .forEach(misspelled -> replacements.add(Map.of(property, misspelled)));
    }
    return replacements;
  }

  private static Optional<String> findRejection(Case tested, Map<String, String> verdicts) {
    return tested.configs().stream()
        .map(verdicts::get)
        .filter(verdict -> !verdict.equals(KafkaStartupValidator.ACCEPTED))
        .findFirst();
  }

  private static List<Finding> startupErrors(
      Case tested, KafkaRelease release, List<RegisteredRule> rules) {
    Map<String, String> manifests = tested.cluster().manifests(tested.style(), release.version());
    return Bundles.runRules(rules, Bundles.parse(manifests, LintContext.NONE)).stream()
        .map(ObjectFinding::finding)
        .filter(each -> each.severity() == Severity.ERROR && each.impact() == Impact.CANNOT_RUN)
        .toList();
  }

  /** Returns Kafka's verdict for each config of the cases. */
  private Map<String, String> validateWithKafka(KafkaRelease release, Stream<Case> cases)
      throws IOException, InterruptedException, GeneralSecurityException {
    Files.write(
        directory.resolve("keystore.p12"),
        CertificateAuthority.createForTests(CertificateAuthority.KeyType.EC)
            .identity()
            .toPkcs12Keystore(SoundClusters.STORE_PASSWORD));
    List<String> configs =
        cases.flatMap(each -> each.configs().stream()).distinct().toList();
    Files.writeString(
        directory.resolve("configs"),
        String.join(KafkaStartupValidator.SEPARATOR, configs)
            .replace(SettingsCluster.SECRETS, "."));
    String classPath = Stream.concat(
            Stream.of(Classpath.locationOf(KafkaStartupValidator.class)),
            Classpath.of("kafka-" + release.version()).jars().stream())
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
    Path log = directory.resolve("log");
    Process validator = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Duser.language=en",
            "-cp",
            classPath,
            KafkaStartupValidator.class.getName(),
            "configs",
            "verdicts")
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
    try {
      assertEquals(0, validator.waitFor(), Files.readString(log));
    } finally {
      validator.destroyForcibly();
    }
    List<String> lines = Files.readAllLines(directory.resolve("verdicts"));
    Map<String, String> verdicts = new HashMap<>();
    for (int i = 0; i < configs.size(); i++) {
      verdicts.put(configs.get(i), lines.get(i));
    }
    return verdicts;
  }
}
