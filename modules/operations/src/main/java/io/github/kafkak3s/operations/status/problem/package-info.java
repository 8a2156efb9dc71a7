/** A problem of a running cluster, with its evidence and help. */
package io.github.kafkak3s.operations.status.problem;
