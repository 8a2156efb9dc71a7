package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclTest {
  /** Parses an ACL such as {@code allow read topic orders* 10.0.0.1}. */
  private static Acl parse(String text) {
    String[] tokens = (text + " *").split(" ");
    return Acl.of(tokens[0].equals("deny"), tokens[1], tokens[2], tokens[3], tokens[4]);
  }

  @ParameterizedTest
  @CsvSource({
    "allow read topic a, allow read topic a, true, true",
    "allow read topic a, allow describe topic a, true, false",
    "allow all topic *, allow write topic a*, true, true",
    "allow read topic a*, allow read topic ab 10.0.0.1, true, true",
    "allow read topic a*, allow read topic *, false, false",
    "allow read topic a, allow read topic a*, false, false",
    "allow read topic a, allow read group a, false, false",
    "allow read topic a 10.0.0.1, allow read topic a, false, false",
    "deny read topic a*, deny read topic ab, true, false",
    "deny read topic a, deny describe topic a, false, false"
  })
  void onlyAuthorizesFollowsImpliedOperations(
      String acl, String other, boolean authorizes, boolean contains) {
    assertEquals(authorizes, parse(acl).authorizes(parse(other)));
    assertEquals(contains, parse(acl).contains(parse(other)));
  }
}
