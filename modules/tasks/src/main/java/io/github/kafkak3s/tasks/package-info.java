/**
 * The work of each goal, independent of Maven. A task combines the other modules, such as "compile,
 * check the transition, lint, write". It reaches the build tool only through
 * {@link io.github.kafkak3s.tasks.BuildModule} and
 * {@link io.github.kafkak3s.tasks.KafkaJarsProvider}.
 */
package io.github.kafkak3s.tasks;
