package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogTextTest {
  @Test
  void removesFramesButKeepsExceptionMessages() {
    assertEquals(
        "ERROR at start\njava.lang.IllegalArgumentException: node id 0 is no voter\n"
            + "Caused by: java.io.IOException: at last",
        LogText.withoutFrames("ERROR at start\n"
            + "java.lang.IllegalArgumentException: node id 0 is no voter\n"
            + "\tat scala.Predef$.require(Predef.scala:337)\n"
            + "\tat kafka.tools.StorageTool$.$anonfun$execute$1(StorageTool.scala:79)\n"
            + "\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n"
            + "Caused by: java.io.IOException: at last\n"
            + "\tat a.B.<init>(Native Method)\n"
            + "\t... 3 more\n"));
  }

  @Test
  void joinsErrorsWithTheirExceptions() {
    assertEquals(
        List.of(
            "ERROR Exiting Kafka (kafka.Kafka$): org.example.StartException: no login module:"
                + " Caused by: java.io.IOException",
            "Exception in thread \"main\" java.lang.OutOfMemoryError: Java heap space"),
        LogText.extractErrors("""
            INFO starting (kafka.Kafka$)
            ERROR Exiting Kafka (kafka.Kafka$)
            org.example.StartException: no login module
            \tat kafka.Kafka$.main(Kafka.scala:1)
            Caused by: java.io.IOException
            \t... 3 more
            WARN closing
            java.io.IOException: closed
            Exception in thread "main" java.lang.OutOfMemoryError: Java heap space
            """));
  }
}
