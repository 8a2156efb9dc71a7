package io.github.kafkak3s.sequences;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A program from the jars of a bundle, running in a thread of this JVM. */
public final class Program {
  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();
  private static final ThreadLocal<String> TEMPORARY_DIRECTORY = new InheritableThreadLocal<>();

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final FutureTask<Integer> exitCode;
  private final Thread thread;

  /** Starts the method {@code run} of a main class, which unlike {@code main} does not exit. */
  Program(List<Path> jars, String mainClass, List<String> arguments, Path temporaryDirectory)
      throws Exception {
    Class<?> main = loaderOf(jars).loadClass(mainClass);
    PrintStream out = new PrintStream(output, true, UTF_8);
    exitCode = new FutureTask<>(() -> {
      TEMPORARY_DIRECTORY.set(temporaryDirectory.toString());
      if (main.getSimpleName().equals("Provision")) {
        return (Integer) main.getMethod("run", String[].class, PrintStream.class)
            .invoke(null, arguments.toArray(String[]::new), out);
      }
      Method run = main.getDeclaredMethod("run", List.class, Path.class, PrintStream.class);
      run.setAccessible(true);
      return (Integer)
          run.invoke(null, arguments, temporaryDirectory.resolve("termination-log"), out);
    });
    thread = new Thread(exitCode, mainClass);
    thread.start();
  }

  /** Gives each program its own {@code java.io.tmpdir}, as each pod has its own volume for it. */
  static void separateTemporaryDirectories() {
    Properties properties = new Properties() {
      private static final long serialVersionUID = 1;

      @Override
      public String getProperty(String key) {
        String own = key.equals("java.io.tmpdir") ? TEMPORARY_DIRECTORY.get() : null;
        return own == null ? super.getProperty(key) : own;
      }
    };
    properties.putAll(System.getProperties());
    System.setProperties(properties);
  }

  /** Returns a loader that takes the project's classes only from the jars. Equal jars share it. */
  public static ClassLoader loaderOf(List<Path> jars) throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      digest.update(Files.readAllBytes(jar));
      urls.add(jar.toUri().toURL());
    }
    ClassLoader libraries = new ClassLoader(Program.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith("io.github.kafkak3s.")) {
          throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
      }
    };
    return LOADERS.computeIfAbsent(
        HexFormat.of().formatHex(digest.digest()),
        key -> new URLClassLoader(urls.toArray(URL[]::new), libraries));
  }

  boolean hasEnded() {
    return exitCode.isDone();
  }

  /** Returns the exit code of a program that has ended. */
  int exitCode() throws ExecutionException, InterruptedException {
    return exitCode.get();
  }

  String output() {
    return output.toString(UTF_8);
  }

  /** Interrupts the program, as its shutdown hook does on SIGTERM, and waits until it ends. */
  void terminate() throws Exception {
    Violation.await("the termination of " + thread.getName(), () -> {
      thread.interrupt();
      thread.join(5_000);
      return hasEnded();
    });
  }
}
