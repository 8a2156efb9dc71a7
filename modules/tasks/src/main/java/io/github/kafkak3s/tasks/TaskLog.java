package io.github.kafkak3s.tasks;

/** The log of the build. */
public interface TaskLog {
  void debug(String message);

  void info(String message);

  void warn(String message);

  void error(String message);

  /** Returns false if the build runs in quiet mode. */
  boolean isInfoEnabled();
}
