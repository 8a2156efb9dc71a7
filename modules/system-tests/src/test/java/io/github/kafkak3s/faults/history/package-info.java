/**
 * The events of a fault test. The workload and the runner write them, and the checker reads them.
 */
package io.github.kafkak3s.faults.history;
