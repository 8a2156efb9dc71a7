/**
 * Test certificates and credentials that replace the Secrets a bundle references but does not
 * contain.
 */
package io.github.kafkak3s.brokers.local.secure;
