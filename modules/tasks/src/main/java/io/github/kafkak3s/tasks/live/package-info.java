/** The goals that contact a running cluster: status and forward. */
package io.github.kafkak3s.tasks.live;
