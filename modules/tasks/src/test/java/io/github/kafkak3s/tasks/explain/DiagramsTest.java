package io.github.kafkak3s.tasks.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.tasks.TaskFailureException;
import org.junit.jupiter.api.Test;

class DiagramsTest {
  @Test
  void replacesDiagramAndKeepsOtherCodeBlocks() {
    String page = """
        1. A step:
           ```mermaid
           flowchart LR
             accDescr: The client calls $BROKER. The broker replies.
             client --> broker
           ```
        ```sh
        kubectl get pods
        ```
        """;

    assertEquals("""
        1. A step:
           The client calls $BROKER.
           The broker replies.
        ```sh
        kubectl get pods
        ```
        """, Diagrams.replaceWithDescriptions(page));
  }

  @Test
  void everyDiagramOfTheManualHasDescription() throws TaskFailureException {
    for (String name : ManualPages.names()) {
      String printed = Diagrams.replaceWithDescriptions(
          ManualPages.readPage(name) + ManualPages.readAgentVariant(name).orElse(""));
      assertFalse(printed.contains("```mermaid"), name + " has a diagram without accDescr");
    }
  }
}
