/** Makes the backup of one broker. */
package io.github.kafkak3s.backup.capture;
