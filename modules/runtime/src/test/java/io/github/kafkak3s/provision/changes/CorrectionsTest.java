package io.github.kafkak3s.provision.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CorrectionsTest {
  private static final long INTERVAL = 60_000;

  private final Corrections corrections = new Corrections(INTERVAL);

  @Test
  void listsOnlyChangesAfterFirstMatch() {
    pass(Stage.SET);
    assertEquals(List.of(), pass().corrections());

    pass(Stage.REVOKE);
    assertEquals(
        List.of("REVOKE"),
        pass().corrections().stream().map(AppliedChange::description).toList());
  }

  @Test
  void reportsRepeatedCorrectionUntilItHasLasted() {
    pass(Stage.REVOKE);
    pass();
    assertFalse(pass(Stage.REVOKE).has(Code.REPEATED_CORRECTION));
    pass();

    assertTrue(pass(Stage.REVOKE).problems().get(0).isRevocation());
    assertTrue(pass().has(Code.REPEATED_CORRECTION));
    assertTrue(pass().has(Code.REPEATED_CORRECTION));
    assertEquals(List.of(), pass().problems());
  }

  @Test
  void acceptsSecretThatChangesInEveryPass() {
    for (int i = 0; i < 5; i++) {
      assertEquals(List.of(), pass(Stage.PASSWORDS).problems());
    }
  }

  private PassResult pass(Stage... written) {
    PassResult result = new PassResult(new ArrayList<>(), false);
    for (Stage stage : written) {
      result.applied().add(new AppliedChange(Subject.user("shop"), stage, stage.name()));
    }
    corrections.review(result, INTERVAL);
    return result;
  }
}
