/** The secrets goal. */
package io.github.kafkak3s.tasks.secrets;
