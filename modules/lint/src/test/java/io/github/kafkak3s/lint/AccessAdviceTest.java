package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.AccessSetup.Exposure;
import io.github.kafkak3s.lint.AccessSetup.Listener;
import io.github.kafkak3s.lint.AccessSetup.Rights;
import io.github.kafkak3s.lint.AccessSetup.Security;
import io.github.kafkak3s.manifests.LintContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules about access on every combination of authentication, exposure and authorizer
 * settings. It follows each help literally, and then the help of the findings that remain.
 */
@Tag("slow")
class AccessAdviceTest {
  private static final int MAX_STEPS = 4;
  private static final List<RegisteredRule> RULES =
      Bundles.rulesWithIds("KK8001", "KK8012", "KK8013", "KK8020");

  private final Map<AccessSetup, List<ObjectFinding>> findings = new HashMap<>();

  @Test
  void reportsOneErrorExactlyIfOutsidersHaveRightsWithoutAnAcl() {
    for (AccessSetup setup : allSetups()) {
      long errors = lint(setup).stream()
          .filter(each -> each.finding().severity() == Severity.ERROR)
          .filter(each -> !each.ruleId().equals("KK8012"))
          .count();

      assertEquals(setup.rightsOfOutsiders() == Rights.NONE ? 0 : 1, errors, setup::toString);
    }
  }

  @Test
  void followingHelpGivesAnonymousClientsNoMoreRightsAndEndsWithoutFindings() {
    List<AccessSetup> setups = allSetups();
    List<String> violations = new ArrayList<>();
    for (AccessSetup setup : setups) {
      findViolation(setup, MAX_STEPS).ifPresent(violations::add);
    }

    assertEquals(900, setups.size());
    assertEquals(0, violations.size(), () -> violations.get(0));
  }

  private Optional<String> findViolation(AccessSetup before, int stepsLeft) {
    for (ObjectFinding found : lint(before)) {
      AccessSetup after = follow(found, before);
      String step = "%s \"%s\" turns %s into %s"
          .formatted(found.ruleId(), found.finding().help(), before, after);
      if (Stream.of(Listener.values())
          .anyMatch(
              each -> after.anonymousRights(each).compareTo(before.anonymousRights(each)) > 0)) {
        return Optional.of("more rights: " + step);
      }
      if (stepsLeft == 0) {
        return Optional.of("no end: " + step);
      }
      Optional<String> later = findViolation(after, stepsLeft - 1);
      if (later.isPresent()) {
        return later;
      }
    }
    return Optional.empty();
  }

  /** Makes the edits that a help names before its first alternative or warning. */
  private static AccessSetup follow(ObjectFinding found, AccessSetup before) {
    String help = found.finding().help().split("Alternatively|Warning", 2)[0];
    AccessSetup setup = before;
    if (help.contains("authentication on every listener")
        || help.contains("make all Kafka nodes and clients authenticate")) {
      setup = setup.authenticating(Listener.values());
    }
    if (help.contains("authentication on this listener")) {
      setup = setup.authenticating(Listener.valueOf(found.valueName()));
    }
    for (Listener each : Listener.values()) {
      if (help.matches(".*authenticate on the listeners? [^.]*" + each + ".*")) {
        setup = setup.authenticating(each);
      }
    }
    if (help.contains("remove the external access")) {
      setup = setup.withoutExposure();
    }
    if (help.contains("set KAFKA_AUTHORIZER_CLASS_NAME")) {
      setup = setup.withAuthorizer();
    }
    if (help.contains("replace User:ANONYMOUS")) {
      setup = setup.withoutAnonymousSuperUser();
    }
    if (help.matches(".*(the|their) principals.*")) {
      setup = setup.withNodesAsSuperUsers();
    }
    return help.contains("remove this setting") ? setup.denyingByDefault() : setup;
  }

  private List<ObjectFinding> lint(AccessSetup setup) {
    return findings.computeIfAbsent(
        setup,
        key -> Bundles.runRules(
            RULES, Bundles.parse(Map.of("bus.yaml", setup.toManifests()), LintContext.NONE)));
  }

  private static List<AccessSetup> allSetups() {
    List<Security> ofNodes = List.of(Security.PLAINTEXT, Security.TLS, Security.MUTUAL_TLS);
    List<AccessSetup> setups = new ArrayList<>();
    for (Security peers : ofNodes) {
      for (Security quorum : ofNodes) {
        for (Security apps : Security.values()) {
          for (Exposure exposure : Exposure.values()) {
            setups.addAll(withEachAuthorizer(
                Map.of(Listener.PEERS, peers, Listener.QUORUM, quorum, Listener.APPS, apps),
                exposure));
          }
        }
      }
    }
    return setups;
  }

  private static List<AccessSetup> withEachAuthorizer(
      Map<Listener, Security> listeners, Exposure exposure) {
    return List.of(
        new AccessSetup(listeners, exposure, false, Set.of(), false),
        new AccessSetup(listeners, exposure, true, Set.of(), false),
        new AccessSetup(listeners, exposure, true, Set.of(AccessSetup.NODE_USER), false),
        new AccessSetup(listeners, exposure, true, Set.of(AccessSetup.ANONYMOUS), false),
        new AccessSetup(listeners, exposure, true, Set.of(), true));
  }
}
