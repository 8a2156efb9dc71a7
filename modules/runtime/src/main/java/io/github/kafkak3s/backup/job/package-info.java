/** The settings, volumes, requests, errors and report of every backup or restore Job. */
package io.github.kafkak3s.backup.job;
