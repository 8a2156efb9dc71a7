package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The errors for invalid Kafka settings and JVM options. */
final class ConfigErrors {

  static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "ClassNotFoundException: (\\S+)|Class (\\S+) could not be found|Could not find"
              + " or load main class (\\S+)",
          (error, match) -> Problem.error(
                  "Kafka does not start, because the class " + match.group(1)
                      + error.describeSettingContaining(match.group(1)) + " does not exist")
              .withHelp(error.advice().correctSetting())
              .withRule("KK3009")
              .withQuotedValues(match.group(1), error.describeSettingContaining(match.group(1)))
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING)),
      KnownError.of(
          "JAR manifest missing :\\ (\\S+)|Could not find agent library (\\S+)",
          (error, match) -> Problem.error("Kafka does not start, because the Java agent "
                  + match.group(1) + " does not exist")
              .withHelp("add the agent to the image, or "
                  + error.advice().correct("the node pool's jvmOptions", "the options of the JVM"))
              .withQuotedValues(match.group(1))
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "Unrecognized (VM )?option|Conflicting collector|garbage collectors"
              + " selected|VM option|-Xlog option|unlock option|thread stack size",
          (error, match) -> Problem.error(error.defaultCause())
              .withHelp(
                  error.advice().correct("the node pool's jvmOptions", "the options of the JVM"))
              .withQuotedValues(error.defaultCause())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "(Invalid|Too small) (maximum|initial) heap|Initial heap size set",
          (error, match) -> Problem.error(error.defaultCause())
              .withHelp(error.heapHelp())
              .withRule("KK7010")
              .withQuotedValues(error.defaultCause())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "Invalid value|Missing required configuration|is required",
          (error, match) -> Problem.error(error.defaultCause())
              .withHelp(error.advice().correctSetting())
              .withRule("KK3009")
              .withQuotedValues(error.defaultCause())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING))));

  private ConfigErrors() {}
}
