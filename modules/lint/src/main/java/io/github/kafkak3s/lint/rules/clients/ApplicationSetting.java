package io.github.kafkak3s.lint.rules.clients;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.files.ManifestRules;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.PodStartupTracer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A setting of a Kafka client, such as a Spring Boot or Quarkus application, that appears literally
 * in the manifests.
 *
 * @param name the name as written, such as {@code SPRING_KAFKA_CONSUMER_GROUP_ID}
 * @param value the value, or an empty string if it is only known at run time
 * @param isInFile whether a mounted file has the setting, rather than a variable or an argument
 */
public record ApplicationSetting(
    String name, String value, SourceLocation location, boolean isInFile) {
  private static final Pattern SEPARATORS = Pattern.compile("[^a-z0-9]+");
  private static final Pattern CONFIG_FILE = Pattern.compile(
      "application\\.(?:properties|ya?ml)|(?:connect|worker|schema-registry)[\\w-]*\\.properties");
  private static final Pattern ARGUMENT = Pattern.compile("(?:--|-D)([\\w.-]+)=(.*)");

  /**
   * Returns the settings of a container by their normalized names, such as
   * {@code spring.kafka.consumer.group.id}. As in both frameworks, arguments override environment
   * variables, which override files such as {@code application.properties}.
   */
  static Map<String, ApplicationSetting> readAll(
      PodStartupTracer tracer, Workload workload, Container container) {
    PodStartupTracer.TracedContainer traced =
        tracer.traceAlone(new PodIdentity(workload, 0), container);
    List<ApplicationSetting> all = new ArrayList<>();
    for (ConfigFile file : traced.files().configs().values()) {
      if (CONFIG_FILE
          .matcher(file.path().substring(file.path().lastIndexOf('/') + 1))
          .matches()) {
        addFile(file, all);
      }
    }
    for (EnvVariable variable : traced.launch().environment().all()) {
      all.add(new ApplicationSetting(
          variable.name(), variable.value().orElse(""), variable.valueLocation(), false));
    }
    for (YamlScalar word : container.commandLine()) {
      Matcher argument = ARGUMENT.matcher(word.text());
      if (argument.matches()) {
        all.add(
            new ApplicationSetting(argument.group(1), argument.group(2), word.location(), false));
      }
    }
    Map<String, ApplicationSetting> byName = new LinkedHashMap<>();
    for (ApplicationSetting setting : all) {
      // Spring also accepts the key of a map in brackets, as in properties[acks].
      String name = setting.name.toLowerCase(Locale.ROOT).replace("]", "");
      byName.put(SEPARATORS.matcher(name).replaceAll("."), setting);
    }
    applyQuarkusProfile(byName);
    return byName;
  }

  /**
   * Lets the settings of the active profile, such as {@code %prod.kafka.acks}, replace the plain
   * settings. A profile in a file does not override a variable or an argument.
   */
  private static void applyQuarkusProfile(Map<String, ApplicationSetting> byName) {
    ApplicationSetting profile = byName.get("quarkus.profile");
    String prefix = "." + (profile == null ? "prod" : profile.value) + ".";
    for (String key : List.copyOf(byName.keySet())) {
      if (key.startsWith(prefix)) {
        byName.merge(
            key.substring(prefix.length()),
            byName.remove(key),
            (plain, ofProfile) -> ofProfile.isInFile && !plain.isInFile ? plain : ofProfile);
      }
    }
  }

  private static void addFile(ConfigFile file, List<ApplicationSetting> result) {
    if (file.path().endsWith(".properties")) {
      for (ConfigFile.Entry entry : ConfigFile.Properties.of(file.text()).entries()) {
        result.add(
            new ApplicationSetting(entry.name(), entry.value().strip(), entry.location(), true));
      }
      return;
    }
    // Later documents usually belong to profiles, which may be inactive.
    YamlReader.readAll(
            file.key(),
            file.text().text().raw(),
            YamlLimits.MANIFESTS,
            new Findings(),
            ManifestRules.DUPLICATE_OBJECT)
        .stream()
        .limit(1)
        .flatMap(document -> document.scalarsAt().stream())
        .forEach(value -> result.add(new ApplicationSetting(
            String.join(".", JsonPointer.tokens(value.pointer())),
            value.text(),
            file.text().locationOfLine(value.line()),
            true)));
  }

  /** Returns the comma-separated items, or an empty list if the value has a placeholder. */
  public List<String> literalItems() {
    return value.matches("[\\w., -]+") ? List.of(value.strip().split(" *, *")) : List.of();
  }
}
