package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.JaasText;
import io.github.kafkak3s.core.kafka.JaasText.Module;
import io.github.kafkak3s.core.kafka.JaasText.Section;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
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
  private static final String USER = "user_";

  static final String CLIENT_USERS = "KAFKA_CLIENT_USERS";
  private static final Pattern LISTENER = Pattern.compile("listener\\.name\\.([^.]+)\\.");
  private static final Pattern SCRAM =
      Pattern.compile("--add-scram[= ]+[\"']?SCRAM-SHA-[0-9]{3}=\\[name=\"?([^\",\\]]{1,200})");

  /**
   * A placeholder for the parts of a user name that are only known at runtime. The placeholder is a
   * letter, so that the text that contains it can still be parsed.
   */
  static final char UNKNOWN = '\u00ff';

  private final Set<String> names = new LinkedHashSet<>();

  private DeclaredUsers() {}

  /**
   * Returns the user names that a node declares.
   *
   * @param listeners the client listener names; users of other listeners are internal and are
   *     ignored
   */
  static Set<String> of(KafkaNode node, Set<String> listeners) {
    DeclaredUsers users = new DeclaredUsers();
    for (NodeOption option : node.declared().all()) {
      Matcher listener = LISTENER.matcher(option.name());
      boolean isForClients =
          !listener.lookingAt() || listeners.stream().anyMatch(listener.group(1)::equalsIgnoreCase);
      if (option.name().endsWith(JaasSource.OPTION) && isForClients) {
        users.addUsersFromJaas(
            JaasText.parsePropertyValue(option.text().raw().replace('\0', UNKNOWN)));
      }
    }
    for (ConfigFile file : node.files()) {
      users.addUsersFromJaasFile(file.text());
    }
    for (ContainerRun run : node.runs()) {
      for (ScriptRun script : run.runs()) {
        script.files().values().forEach(users::addUsersFromJaasFile);
        script
            .starts()
            .forEach(start -> start.files().values().forEach(users::addUsersFromJaasFile));
      }
      for (Command command : run.commands()) {
        Matcher scram = SCRAM.matcher(command.text());
        while (scram.find()) {
          users.names.add(scram.group(1));
        }
      }
    }
    String clients = node.environment().text(CLIENT_USERS).orElse("");
    users.names.addAll(List.of(clients.split("[,;\\s]+")));
    users.names.remove("");
    return users.names;
  }

  private void addUsersFromJaasFile(LocatedText text) {
    String raw = text.text().raw();
    if (raw.contains(JaasSource.SECTION)) {
      addUsersFromJaas(JaasText.parseFile(raw.replace('\0', UNKNOWN)));
    }
  }

  private void addUsersFromJaas(Optional<JaasText> jaas) {
    if (jaas.flatMap(JaasText::syntaxError).isPresent()) {
      names.add(String.valueOf(UNKNOWN));
    }
    for (Section section : jaas.map(JaasText::sections).orElse(List.of())) {
      boolean isOfKafka = section.name().isEmpty() || section.name().endsWith(JaasSource.SECTION);
      for (Module module : isOfKafka ? section.modules() : List.<Module>of()) {
        module.options().keySet().stream()
            .filter(name -> name.startsWith(USER))
            .forEach(name -> names.add(name.substring(USER.length())));
      }
    }
  }
}
