package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PrincipalRulesTest {
  private static final List<String> SUBJECTS = List.of(
      "CN=kafka-broker",
      "CN=kafka-broker,O=Example",
      "CN=Duke,OU=ServiceUsers,O=Org,C=US",
      "CN=duke,OU=SME,O=mycp,L=Fulton,ST=MD,C=US",
      "OU=ServiceUsers,O=Org",
      "");

  static List<String> rules() {
    return List.of(
        "DEFAULT",
        "RULE:^CN=([^,]+).*$/$1/,DEFAULT",
        "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/",
        "RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L , RULE:^.*[Cc][Nn]=([a-zA-Z0-9.-]*).*$/$1/U",
        "RULE:^CN=(.*?)$/$1/U, DEFAULT",
        "RULE:^CN=([^,]+).*$/cn\\/$1/",
        "RULE:^OU=(.*?),.*$/$1/L,RULE:^CN=kafka-(.*)$/$1/");
  }

  /** Compares with Kafka's own SslPrincipalMapper. */
  @ParameterizedTest
  @MethodSource("rules")
  void mapsSubjectsLikeKafka(String rules) {
    SslPrincipalMapper kafka = SslPrincipalMapper.fromRules(rules);
    for (String subject : SUBJECTS) {
      assertEquals(
          mapWithKafka(kafka, subject),
          new PrincipalRules(rules).principalNameOf(new X500Principal(subject)),
          subject);
    }
  }

  private static Optional<String> mapWithKafka(SslPrincipalMapper kafka, String subject) {
    try {
      return Optional.of(kafka.getName(subject));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @MethodSource("rules")
  void derivedSubjectsMapBackInKafka(String rules) {
    SslPrincipalMapper kafka = SslPrincipalMapper.fromRules(rules);
    Optional<X500Principal> subject = new PrincipalRules(rules).findSubjectMappedTo("kafka");
    subject.ifPresent(found ->
        assertEquals(Optional.of("kafka"), mapWithKafka(kafka, found.getName()), found::getName));
  }

  private static String subjectOf(String rules, String name) {
    return new PrincipalRules(rules)
        .findSubjectMappedTo(name)
        .map(X500Principal::getName)
        .orElse("none");
  }

  @Test
  void derivesSubjectForPrincipalName() {
    assertEquals("CN=kafka", subjectOf("RULE:^CN=([^,]+).*$/$1/", "kafka"));
    assertEquals(
        "CN=kafka,OU=ServiceUsers", subjectOf("RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/", "kafka"));
    assertEquals(
        "CN=rehearsal,OU=kafka,O=rehearsal,C=XX",
        subjectOf("RULE:^CN=(.*?),OU=(.*?),O=(.*?),C=(.*?)$/$2/", "kafka"));
    assertEquals("CN=node-kafka", subjectOf("RULE:^CN=node-(.*)$/$1/", "kafka"));
    assertEquals("CN=kafka,O=Example", subjectOf("DEFAULT", "CN=kafka,O=Example"));
    // No subject maps to this name, because Kafka compares strings and formats subjects without a
    // space after the comma.
    assertEquals("none", subjectOf("DEFAULT", "CN=kafka, O=Example"));
    assertEquals("none", subjectOf("DEFAULT", "kafka"));
    assertEquals("none", subjectOf("RULE:^CN=(.*?)$/$1/U", "kafka"));
  }

  @Test
  void fallsBackToAnyMatchingSubject() {
    PrincipalRules rules = new PrincipalRules("RULE:^CN=(.*?)$/$1/U");
    assertEquals("CN=kafka", rules.findSubjectContaining("kafka").orElseThrow().getName());
  }

  /** A pattern with catastrophic backtracking is aborted and treated as not matching. */
  @Test
  void abortsCatastrophicBacktracking() {
    PrincipalRules rules = new PrincipalRules("RULE:^CN=(([a-z]+)*)*!$/$1/");
    X500Principal subject = new X500Principal("CN=" + "a".repeat(60));
    assertEquals(Optional.empty(), rules.principalNameOf(subject));
  }

  @Test
  void brokenPatternMatchesNothing() {
    assertEquals(
        Optional.empty(),
        new PrincipalRules("RULE:^CN=(/$1/").principalNameOf(new X500Principal("CN=a")));
    assertEquals(
        Optional.empty(),
        new PrincipalRules("RULE:^CN=a$/$1/").principalNameOf(new X500Principal("CN=a")));
  }
}
