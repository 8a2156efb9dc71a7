/**
 * Test fixtures that run real Kafka on the loopback interface. They emulate the kubelet and cluster
 * DNS for a bundle, and provide clients. The tests that use them are in the packages that they
 * test.
 */
package io.github.kafkak3s.lab;
