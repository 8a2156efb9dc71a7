/** The init goal, which writes a starter or production file, or imports manifests. */
package io.github.kafkak3s.tasks.init;
