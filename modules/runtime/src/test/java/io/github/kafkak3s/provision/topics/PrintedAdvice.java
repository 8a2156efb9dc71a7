package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The two steps in the message of a hold, read as a user would read them. */
record PrintedAdvice(String message) {
  private static final Pattern SETTING = Pattern.compile("\"([a-z.]+): \\[?([^\"\\]]*)]?\"");
  private static final Pattern CONFIRMATION = Pattern.compile("[=,]t:([a-z]+)=(-?[0-9]+)");

  static Optional<PrintedAdvice> of(
      Map<String, String> declared, Decision decision, BrokerDefaults defaults) {
    if (decision.outcome() != Outcome.HOLD && decision.outcome() != Outcome.KEEP_COMPACTION) {
      return Optional.empty();
    }
    return Optional.of(
        new PrintedAdvice(RetentionMessages.held("t", declared, decision, defaults)));
  }

  /** Returns the declared config after the edit that keeps the topic as it is. */
  Map<String, String> keep(Map<String, String> declared) {
    Map<String, String> edited = new TreeMap<>(declared);
    SETTING.matcher(message).results().forEach(each -> edited.put(each.group(1), each.group(2)));
    return edited;
  }

  /** Returns the amounts in the confirming command. Empty if the message has no command. */
  Map<Limit, Long> confirmation() {
    Map<Limit, Long> amounts = new EnumMap<>(Limit.class);
    CONFIRMATION
        .matcher(message)
        .results()
        .forEach(each -> amounts.put(
            Limit.valueOf(each.group(1).toUpperCase(Locale.ROOT)),
            Limit.parseAmount(each.group(2))));
    return amounts;
  }
}
