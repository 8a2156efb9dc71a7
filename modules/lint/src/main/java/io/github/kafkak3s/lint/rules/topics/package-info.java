/** Topic rules (KK31xx): Jobs that create topics. */
package io.github.kafkak3s.lint.rules.topics;
