/** The explain goal, which prints the manual and writes the JSON Schemas. */
package io.github.kafkak3s.tasks.explain;
