/** Security rules (KK80xx): secrets, listener security and pod security. */
package io.github.kafkak3s.lint.rules.security;
