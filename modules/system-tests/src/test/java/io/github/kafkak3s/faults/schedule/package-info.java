/**
 * The faults, and the language that orders them. {@code e2e.FaultsE2E} runs schedules on the lab.
 */
package io.github.kafkak3s.faults.schedule;
