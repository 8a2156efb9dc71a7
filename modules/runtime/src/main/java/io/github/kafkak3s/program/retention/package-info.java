/** The retention limits of topics. */
package io.github.kafkak3s.program.retention;
