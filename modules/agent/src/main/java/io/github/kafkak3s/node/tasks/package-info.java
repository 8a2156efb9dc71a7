/** Runs the agent's background tasks, and reports the tasks and hooks that do not work. */
package io.github.kafkak3s.node.tasks;
