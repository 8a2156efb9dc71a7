/** The goals that run local brokers: start, run, rehearse and go-offline. */
package io.github.kafkak3s.tasks.local;
