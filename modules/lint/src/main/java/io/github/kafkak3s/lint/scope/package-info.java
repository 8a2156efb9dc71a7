/** Decides which objects of a repository concern Kafka. Every other object is out of scope. */
package io.github.kafkak3s.lint.scope;
