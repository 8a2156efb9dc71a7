package io.github.kafkak3s.brokers.local.child;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/**
 * Runs another main class and halts the JVM when standard input closes. The parent holds the other
 * end of the pipe, and the kernel closes it when the parent exits, even after SIGKILL or a crash. A
 * child therefore never outlives its parent. Input from the parent is forwarded to the main class.
 */
public final class ParentWatch {
  /** The input byte that has the effect of SIGTERM, which Windows lacks. Other input is text. */
  public static final int TERMINATE = 0x04;

  private static final int BUFFER_SIZE = 4_096;

  private ParentWatch() {}

  /** Runs the main class named by {@code args[0]} with the remaining arguments. */
  public static void main(String[] args) throws Exception {
    InputStream parent = System.in;
    PipedOutputStream words = new PipedOutputStream();
    System.setIn(new PipedInputStream(words, BUFFER_SIZE));
    Thread watch = new Thread(() -> haltWhenParentExits(parent, words), "parent-watch");
    watch.setDaemon(true);
    watch.start();
    try {
      Class.forName(args[0]).getMethod("main", String[].class).invoke(null, (Object)
          Arrays.copyOfRange(args, 1, args.length));
    } catch (InvocationTargetException e) {
      e.getCause().printStackTrace();
      System.exit(1);
    }
  }

  private static void haltWhenParentExits(InputStream parent, OutputStream forwardedInput) {
    try {
      for (int next = parent.read(); next >= 0; next = parent.read()) {
        if (next == TERMINATE) {
          // This thread keeps watching the parent while the shutdown hooks run.
          new Thread(() -> System.exit(143), "terminate").start();
        } else {
          forwardedInput.write(next);
          forwardedInput.flush();
        }
      }
    } catch (IOException e) {
      // Treat a broken pipe as end of input.
    }
    Runtime.getRuntime().halt(130);
  }
}
