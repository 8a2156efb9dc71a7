package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskLog;
import org.apache.maven.plugin.logging.Log;

/** Writes the log of a task to Maven's log. */
record MavenLog(Log log) implements TaskLog {
  @Override
  public void debug(String message) {
    log.debug(message);
  }

  @Override
  public void info(String message) {
    log.info(message);
  }

  @Override
  public void warn(String message) {
    log.warn(message);
  }

  @Override
  public void error(String message) {
    log.error(message);
  }

  @Override
  public boolean isInfoEnabled() {
    return log.isInfoEnabled();
  }
}
