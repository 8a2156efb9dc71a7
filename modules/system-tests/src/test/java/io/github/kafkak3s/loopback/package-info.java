/**
 * Test fixtures that run real Kafka on the loopback interface. They emulate the kubelet and cluster
 * DNS for a bundle, and provide clients. The tests themselves are in the packages of the code under
 * test.
 */
package io.github.kafkak3s.loopback;
