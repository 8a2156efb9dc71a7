package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.tasks.TaskRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Reads the peers' clocks in parallel, so that absent peers cost only one timeout. */
final class PeerClockReader {
  static final String PAGE = "clock";

  private static final long TIMEOUT_SECONDS = 3;

  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> TaskRunner.newDaemon("clock-reader", task));

  ClockComparison compareWith(Set<String> hosts) throws InterruptedException {
    List<Callable<Optional<PeerClock>>> requests = new ArrayList<>();
    hosts.forEach(host -> requests.add(() -> read(host)));
    List<PeerClock> peers = new ArrayList<>();
    for (Future<Optional<PeerClock>> response :
        threads.invokeAll(requests, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      try {
        response.get().ifPresent(peers::add);
      } catch (ExecutionException | CancellationException e) {
        // An unreachable peer has no vote.
      }
    }
    return new ClockComparison(peers, hosts.size());
  }

  private static Optional<PeerClock> read(String host) throws IOException {
    long sent = System.currentTimeMillis();
    return AgentPort.fetch(host, PAGE)
        .flatMap(page -> PeerClock.parse(host, page, sent, System.currentTimeMillis()));
  }
}
