/** Power cuts and lost disks, on brokers that run as local processes. */
package io.github.kafkak3s.power;
