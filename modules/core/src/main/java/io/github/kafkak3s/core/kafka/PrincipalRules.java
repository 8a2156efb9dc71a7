package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.ReadCountingCharSequence;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Maps certificate subjects to principals with {@code ssl.principal.mapping.rules} (KIP-371), like
 * Kafka's {@code SslPrincipalMapper}.
 */
public final class PrincipalRules {
  private static final Pattern RULE = Pattern.compile(
      "\\s*(?:(DEFAULT)|RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?).*?|.*?)"
          + "\\s*(?:,\\s*|$)");

  /** Matches a subject attribute in a rule and the literal prefix of its value. */
  private static final Pattern ATTRIBUTE = Pattern.compile("\\b([A-Z]{1,12})=([\\w -]*)");

  private static final int MAX_ATTRIBUTES = 10;
  private static final int MAX_REGEX_STEPS = 1_000_000;

  private record Rule(boolean isDefault, String pattern, String replacement, String changeOfCase) {
    Optional<String> apply(String subject) {
      if (isDefault) {
        return Optional.of(subject);
      }
      try {
        Matcher matcher = Pattern.compile(pattern)
            .matcher(ReadCountingCharSequence.withReadLimit(subject, MAX_REGEX_STEPS));
        if (!matcher.matches()) {
          return Optional.empty();
        }
        String name = matcher.replaceAll(replacement);
        return Optional.of(
            switch (changeOfCase) {
              case "L" -> name.toLowerCase(Locale.ENGLISH);
              case "U" -> name.toUpperCase(Locale.ENGLISH);
              default -> name;
            });
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        return Optional.empty();
      }
    }
  }

  private final List<Rule> rules = new ArrayList<>();

  /** Parses the property value. Kafka's default is {@code DEFAULT}. */
  public PrincipalRules(String text) {
    Matcher rule = RULE.matcher(text.trim());
    while (rule.find()) {
      if (rule.group(1) != null) {
        rules.add(new Rule(true, "", "", ""));
      } else if (rule.group(2) != null) {
        rules.add(new Rule(false, rule.group(2), rule.group(3), rule.group(4)));
      }
    }
  }

  /**
   * Returns the principal name for a subject, without the type prefix; empty if no rule matches.
   */
  public Optional<String> principalNameOf(X500Principal subject) {
    return rules.stream()
        .map(rule -> rule.apply(subject.getName()))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Returns a subject that the rules map to the given name, if one can be found. */
  public Optional<X500Principal> findSubjectMappedTo(String name) {
    return findSubject(name, name::equals);
  }

  /**
   * Returns a subject that contains the name and matches a rule, even if it maps to a different
   * name.
   */
  public Optional<X500Principal> findSubjectContaining(String name) {
    return findSubjectMappedTo(name).or(() -> findSubject(name, any -> true));
  }

  private Optional<X500Principal> findSubject(String name, Predicate<String> acceptsName) {
    for (String candidate : candidateSubjects(name)) {
      Optional<X500Principal> subject = parseSubject(candidate);
      if (subject.flatMap(this::principalNameOf).filter(acceptsName).isPresent()) {
        return subject;
      }
    }
    return Optional.empty();
  }

  /** Returns the candidate subjects to try for a name. */
  private Set<String> candidateSubjects(String name) {
    Set<String> candidates = new LinkedHashSet<>();
    if (name.indexOf('=') >= 0) {
      candidates.add(name);
      return candidates;
    }
    candidates.add("CN=" + name);
    for (Rule rule : rules) {
      List<MatchResult> attributes =
          ATTRIBUTE.matcher(rule.pattern()).results().limit(MAX_ATTRIBUTES).toList();
      for (MatchResult own : attributes) {
        candidates.add(attributes.stream()
            .map(each ->
                each.group(1) + "=" + (each == own ? each.group(2) + name : fillerValueFor(each)))
            .collect(Collectors.joining(",")));
      }
    }
    return candidates;
  }

  private static String fillerValueFor(MatchResult attribute) {
    // A country code must have exactly two letters (RFC 5280, appendix A).
    String any = attribute.group(1).equals("C") ? "XX" : "rehearsal";
    return attribute.group(2).isEmpty() ? any : attribute.group(2);
  }

  private static Optional<X500Principal> parseSubject(String subject) {
    try {
      return Optional.of(new X500Principal(subject));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
