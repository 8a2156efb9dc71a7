package io.github.kafkak3s.mojo;

import java.util.List;
import java.util.Optional;
import org.codehaus.plexus.configuration.PlexusConfiguration;

/**
 * Reconciles the {@code -D} options of the command line with a module's POM. Maven silently prefers
 * the POM, so a goal could otherwise succeed for something that the user did not ask for.
 */
record CommandLineOptions(MavenModule module) {
  private static final String ENVIRONMENT = "environment";

  /** Returns the value of {@code -Dkafka-k3s.<name>}. */
  Optional<String> find(String name) {
    return findProperty("kafka-k3s." + name);
  }

  /**
   * Returns the environment to use, or null for all. The command line replaces the environment of
   * the plugin's configuration. An execution keeps its own environment, because its other
   * parameters, such as the output directory, may be specific to it.
   *
   * @param injected the value that Maven has set for the parameter
   */
  String selectEnvironment(String injected) {
    return injected != null && inheritsEnvironment()
        ? find(ENVIRONMENT).orElse(injected)
        : injected;
  }

  /**
   * Warns about options that the POM overrides, and about a gate that the POM limits by accident.
   */
  void warnAboutPomOverrides() {
    if (module.project().getFile() == null) {
      return;
    }
    for (PlexusConfiguration parameter :
        module.execution().getMojoDescriptor().getMojoConfiguration().getChildren()) {
      String expression = parameter.getValue("");
      boolean isReplaced = parameter.getName().equals(ENVIRONMENT) && inheritsEnvironment();
      if (expression.startsWith("${kafka-k3s.") && !isReplaced) {
        warnIfOverridden(parameter.getName(), expression.substring(2, expression.length() - 1));
      }
    }
    if (List.of("check", "lint").contains(module.goalName())
        && inheritsEnvironment()
        && find(ENVIRONMENT).isEmpty()) {
      module
          .log()
          .warn(("%s covers only one environment, because %s sets <environment> for all goals."
                  + " Move <environment> into the execution that needs it")
              .formatted(module.goalName(), pomPath()));
    }
  }

  private void warnIfOverridden(String parameter, String property) {
    Optional<String> requested = findProperty(property);
    Optional<String> configured =
        module.pom().parameterText(module.execution().getExecutionId(), parameter);
    if (requested.isPresent() && configured.isPresent() && !requested.equals(configured)) {
      module
          .log()
          .warn("%s ignores -D%s=%s, because %s sets <%s> to %s"
              .formatted(
                  module.goalName(),
                  property,
                  requested.get(),
                  pomPath(),
                  parameter,
                  configured.get()));
    }
  }

  private boolean inheritsEnvironment() {
    return module.project().getFile() != null
        && module.pom().inheritsParameter(module.execution().getExecutionId(), ENVIRONMENT);
  }

  private Optional<String> findProperty(String property) {
    return Optional.ofNullable(module.session().getUserProperties().getProperty(property));
  }

  private String pomPath() {
    return module.paths().displayPath(module.project().getFile().toPath());
  }
}
