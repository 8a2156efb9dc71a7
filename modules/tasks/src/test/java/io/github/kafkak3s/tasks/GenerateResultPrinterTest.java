package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class GenerateResultPrinterTest {
  @Test
  void manualStepsHeadingStatesThatRejectedChangeWasNotWritten() {
    assertEquals(
        "Manual steps for deploy/kafka:",
        GenerateResultPrinter.manualStepsHeading("deploy/kafka", true));
    String refused = GenerateResultPrinter.manualStepsHeading("deploy/kafka", false);
    assertTrue(refused.startsWith("Nothing was written."), refused);
    assertTrue(refused.contains("only after"), refused);
  }
}
