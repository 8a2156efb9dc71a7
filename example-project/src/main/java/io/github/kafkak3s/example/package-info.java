/** An example service that publishes an event for each new order. */
package io.github.kafkak3s.example;
