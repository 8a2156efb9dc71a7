/** The lint goal, and the lint runs of other goals. */
package io.github.kafkak3s.tasks.lint;
