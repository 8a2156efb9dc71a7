package io.github.kafkak3s.provision;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** The provisioner's command line, as described at {@link Provision#main}. */
final class Arguments {
  private static final Set<String> OPTIONS =
      Set.of("--watch", "--interval-ms", "--apply", "--once");

  private final Map<String, String> options = new HashMap<>();
  private final List<String> operands = new ArrayList<>();

  Arguments(String... arguments) {
    for (String argument : arguments) {
      if (argument.startsWith("--")) {
        String[] parts = argument.split("=", 2);
        options.put(parts[0], parts.length == 2 ? parts[1] : "");
      } else {
        operands.add(argument);
      }
    }
    if (!OPTIONS.containsAll(options.keySet()) || (operands.size() != 2 && operands.size() != 4)) {
      throw new IllegalArgumentException(
          "Usage: Provision [--watch=DIRECTORY [--interval-ms=N] | --apply | --once]"
              + " STATE CLIENT_PROPERTIES [PASSWORD_DIRECTORY USER_SERVERS]");
    }
  }

  Optional<Path> reportDirectory() {
    return Optional.ofNullable(options.get("--watch")).map(Path::of);
  }

  long intervalMillis() {
    return Long.parseLong(options.getOrDefault("--interval-ms", "60000"));
  }

  boolean isSinglePass() {
    return options.containsKey("--once");
  }

  boolean skipsMoves() {
    return options.containsKey("--apply");
  }

  Path state() {
    return Path.of(operands.get(0));
  }

  Properties readClientProperties() throws IOException {
    Properties client = new Properties();
    try (Reader reader = Files.newBufferedReader(Path.of(operands.get(1)))) {
      client.load(reader);
    }
    return client;
  }

  Optional<Path> passwordDirectory() {
    return operands.stream().skip(2).findFirst().map(Path::of);
  }

  /** Returns the bootstrap servers for users, which are given with the password directory. */
  String userServers() {
    return operands.get(3);
  }
}
