/** The clients of the fault test. They run in a pod, with only the libraries of Kafka's image. */
package io.github.kafkak3s.faults.workload;
