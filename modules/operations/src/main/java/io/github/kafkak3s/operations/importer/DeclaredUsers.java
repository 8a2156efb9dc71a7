package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.Section;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the user names that a Kafka node declares in JAAS configurations, in the Bitnami image's
 * variable, and in {@code kafka-storage format}. Passwords are not collected.
 */
final class DeclaredUsers {
  /** The prefix of the {@code PlainLoginModule} options that define users. */
  private static final String JAAS_USER_PREFIX = "user_";

  static final String CLIENT_USERS = "KAFKA_CLIENT_USERS";
  private static final Pattern LISTENER_PREFIX = Pattern.compile("listener\\.name\\.([^.]+)\\.");
  private static final Pattern SCRAM_ARGUMENT =
      Pattern.compile("--add-scram[= ]+[\"']?SCRAM-SHA-[0-9]{3}=\\[name=\"?([^\",\\]]{1,200})");

  /**
   * A placeholder for the parts of a user name that are only known at runtime. The placeholder is a
   * letter, so that the text that contains it can still be parsed.
   */
  static final char UNKNOWN_TEXT_PLACEHOLDER = '\u00ff';

  private final Set<String> names = new LinkedHashSet<>();

  private DeclaredUsers() {}

  /**
   * Returns the user names that a node declares.
   *
   * @param listeners the client listener names; users of other listeners are internal and are
   *     ignored
   */
  static Set<String> findUserNames(KafkaNode node, Set<String> listeners) {
    DeclaredUsers users = new DeclaredUsers();
    for (NodeProperty option : node.declaredConfig().allProperties()) {
      Matcher listener = LISTENER_PREFIX.matcher(option.name());
      boolean isForClients =
          !listener.lookingAt() || listeners.stream().anyMatch(listener.group(1)::equalsIgnoreCase);
      if (option.name().endsWith(JaasSource.JAAS_CONFIG_PROPERTY) && isForClients) {
        users.addUsersFromJaas(ParsedJaasConfig.parsePropertyValue(
            option.text().raw().replace('\0', UNKNOWN_TEXT_PLACEHOLDER)));
      }
    }
    for (ConfigFile file : node.files()) {
      users.addUsersFromJaasFile(file.text());
    }
    for (ContainerRun run : node.runs()) {
      for (ScriptRun script : run.runs()) {
        script.writtenFiles().values().forEach(users::addUsersFromJaasFile);
        script
            .mainProcesses()
            .forEach(start -> start.files().values().forEach(users::addUsersFromJaasFile));
      }
      for (Command command : run.commands()) {
        Matcher scram = SCRAM_ARGUMENT.matcher(
            ShellText.join(command.words()).raw().replace('\0', UNKNOWN_TEXT_PLACEHOLDER));
        while (scram.find()) {
          users.names.add(scram.group(1));
        }
      }
    }
    String clients = node.environment().knownValue(CLIENT_USERS).orElse("");
    users.names.addAll(List.of(clients.split("[,;\\s]+")));
    users.names.remove("");
    return users.names;
  }

  private void addUsersFromJaasFile(LocatedText text) {
    String raw = text.text().raw();
    if (raw.contains(JaasSource.DEFAULT_SECTION)) {
      addUsersFromJaas(ParsedJaasConfig.parseFile(raw.replace('\0', UNKNOWN_TEXT_PLACEHOLDER)));
    }
  }

  private void addUsersFromJaas(Optional<ParsedJaasConfig> jaas) {
    if (jaas.flatMap(ParsedJaasConfig::syntaxError).isPresent()) {
      names.add(String.valueOf(UNKNOWN_TEXT_PLACEHOLDER));
    }
    for (Section section : jaas.map(ParsedJaasConfig::sections).orElse(List.of())) {
      boolean isOfKafka =
          section.name().isEmpty() || section.name().endsWith(JaasSource.DEFAULT_SECTION);
      for (LoginModuleEntry module : isOfKafka ? section.modules() : List.<LoginModuleEntry>of()) {
        module.options().keySet().stream()
            .filter(name -> name.startsWith(JAAS_USER_PREFIX))
            .forEach(name -> names.add(name.substring(JAAS_USER_PREFIX.length())));
      }
    }
  }
}
