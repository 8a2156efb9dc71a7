package io.github.kafkak3s.node.internals;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;

/** Runs {@code kafka-storage} in this JVM. */
public final class StorageTool {
  private StorageTool() {}

  /** Runs the tool, and returns its exit code. */
  public static int execute(String... arguments) throws IOException {
    try {
      return (Integer) Class.forName("kafka.tools.StorageTool")
          .getMethod("execute", String[].class, PrintStream.class)
          .invoke(null, arguments, System.out);
    } catch (InvocationTargetException e) {
      throw new IOException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IOException(e);
    }
  }
}
