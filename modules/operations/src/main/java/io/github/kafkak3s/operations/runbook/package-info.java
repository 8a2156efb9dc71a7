/** Adapts runbook pages to the names, ports and settings of a specific cluster. */
package io.github.kafkak3s.operations.runbook;
