/** Makes the brokers reject produce requests before their disks are full. */
package io.github.kafkak3s.node.space;
