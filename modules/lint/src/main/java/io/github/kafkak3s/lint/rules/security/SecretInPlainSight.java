package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.OpaqueProgram;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * KK8016: reports a plain-text password in a ConfigMap, environment variable, command line or
 * annotation.
 */
public final class SecretInPlainSight implements LintRule {
  private static final List<String> PASSWORD_NAME_SUFFIXES =
      List.of("password", "passwd", "passphrase");

  /** The placeholder that an init container in Bitnami's charts replaces with the real password. */
  private static final String BITNAMI_PASSWORD_PLACEHOLDER = "password-placeholder";

  /**
   * Matches text that mentions Kafka or SASL. Used to recognize Kafka credentials, even in the
   * settings of other programs.
   */
  private static final Pattern KAFKA_OR_SASL_MENTION = Pattern.compile("(?i)kafka|sasl\\.");

  private static final Set<String> NON_PASSWORD_VALUES = Set.of("true", "false", "null", "none");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject object : bundle.set().ofKind("ConfigMap")) {
      for (ConfigKey entry : ConfigKey.of(object).values()) {
        checkTextForPasswords(
            reporter,
            object,
            object.quotedName(),
            entry.key(),
            entry.text().orElse(""),
            entry.keyLocation(),
            entry::locationOfLine);
      }
    }
    for (Workload workload : bundle.workloads()) {
      for (Container container : workload.allContainers()) {
        checkContainer(reporter, container);
      }
    }
    for (K8sObject object : bundle.set().objects()) {
      for (YamlMap.Entry entry : object.node().entriesAt("metadata", "annotations")) {
        if (entry.value() instanceof YamlScalar scalar) {
          checkTextForPasswords(
              reporter,
              null,
              "an annotation",
              entry.name(),
              scalar.text(),
              entry.keyLocation(),
              scalar::locationOfLine);
        }
      }
    }
  }

  private static void checkContainer(Reporter reporter, Container container) {
    for (Container.EnvEntry entry : container.env()) {
      String value = entry.literal().orElse("");
      checkTextForPasswords(
          reporter,
          null,
          "an environment variable",
          entry.name(),
          value,
          entry.location(),
          line -> entry.valueLocation());
    }
    List<YamlScalar> words = container.commandLine();
    for (int i = 0; i < words.size(); i++) {
      YamlScalar word = words.get(i);
      boolean isInlineCode = i >= 2
          && OpaqueProgram.isInlineCodeCall(
              words.get(0).text(), words.get(i - 1).text());
      reportPasswords(
          reporter, null, "the command line", "", word.text(), isInlineCode, word::locationOfLine);
    }
  }

  /**
   * Checks a setting for passwords. If the setting's name indicates a password, the whole value is
   * treated as one. Otherwise the value is searched for {@code password=…}.
   *
   * @param configMap the ConfigMap whose data contains the setting, or null
   */
  private static void checkTextForPasswords(
      Reporter reporter,
      K8sObject configMap,
      String locationDescription,
      String name,
      String text,
      SourceLocation location,
      IntFunction<SourceLocation> lineLocations) {
    String lower = name.toLowerCase(Locale.ROOT);
    for (String ending : PASSWORD_NAME_SUFFIXES) {
      if (lower.endsWith(ending)) {
        if (isPassword(text) && !ReplacedMarkers.isReplaced(text, reporter)) {
          reportPlainTextPassword(
                  reporter,
                  configMap,
                  location,
                  Texts.shortenForDisplay(name),
                  locationDescription,
                  KAFKA_OR_SASL_MENTION.matcher(name).find())
              .severity(refersToTrustStore(lower) ? WARNING : ERROR);
        }
        return;
      }
    }
    reportPasswords(reporter, configMap, locationDescription, name, text, false, lineLocations);
  }

  private static void reportPasswords(
      Reporter reporter,
      K8sObject configMap,
      String locationDescription,
      String name,
      String text,
      boolean isInlineCode,
      IntFunction<SourceLocation> lineLocations) {
    List<PasswordFinder.FoundPassword> passwords =
        PasswordFinder.findPasswords(name, text, isInlineCode);
    if (passwords.isEmpty()) {
      return;
    }
    boolean isKafka = KAFKA_OR_SASL_MENTION.matcher(name).find()
        || KAFKA_OR_SASL_MENTION.matcher(text).find();
    for (PasswordFinder.FoundPassword found : passwords) {
      if (isPassword(found.value()) && !ReplacedMarkers.isReplaced(found.value(), reporter)) {
        reportPlainTextPassword(
                reporter,
                configMap,
                lineLocations.apply(found.line()),
                name.isEmpty() ? "a password" : "a password in " + Texts.shortenForDisplay(name),
                locationDescription,
                isKafka)
            .severity(refersToTrustStore(found.text().toLowerCase(Locale.ROOT)) ? WARNING : ERROR);
      }
    }
  }

  /**
   * Returns whether a name refers to a trust store. Trust stores hold public certificates, so their
   * passwords are often not secret.
   */
  private static boolean refersToTrustStore(String name) {
    return name.contains("truststore") && !name.contains("keystore");
  }

  /**
   * Returns whether a value is a literal password rather than a reference, path, boolean or
   * placeholder.
   */
  private static boolean isPassword(String text) {
    String value = text.strip();
    return !value.isEmpty()
        && "$/<%{*`".indexOf(value.charAt(0)) < 0
        && !value.contains("${")
        && !value.contains("$(")
        && !value.contains("{{")
        && !NON_PASSWORD_VALUES.contains(value.toLowerCase(Locale.ROOT))
        && !value.toLowerCase(Locale.ROOT).contains(BITNAMI_PASSWORD_PLACEHOLDER);
  }

  private static Reporter.FindingBuilder reportPlainTextPassword(
      Reporter reporter,
      K8sObject configMap,
      SourceLocation location,
      String description,
      String locationDescription,
      boolean isForKafka) {
    Reporter.FindingBuilder report = reporter
        .at(configMap, location, description + " appears as plain text in " + locationDescription)
        .consequence(
            "everyone with read access to this object or the repository can read the password")
        .help(
            "change the password, and store the new one in a Secret. Refer to it with secretKeyRef, or with ${file:/path:key} in Kafka's configuration");
    if (isForKafka) {
      report.affectsKafka();
    }
    return report;
  }
}
