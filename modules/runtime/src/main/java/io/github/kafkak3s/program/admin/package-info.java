/** The Admin API client and the log. */
package io.github.kafkak3s.program.admin;
