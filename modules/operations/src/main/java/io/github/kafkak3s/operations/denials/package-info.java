/** Turns the requests that local brokers denied into edits of kafka.yaml and the team files. */
package io.github.kafkak3s.operations.denials;
