package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.ToIntFunction;

/// Runs many clients concurrently, each on its own connection. Can be started and stopped
/// repeatedly.
final class Load {
  private static final Duration WARM_LIMIT = Duration.ofSeconds(60);

  private final List<Client> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<Throwable> violations = new ConcurrentLinkedQueue<>();
  private final Queue<BrokenRequest> brokenRequests = new ConcurrentLinkedQueue<>();
  private volatile boolean stopped;

  /// Creates a load with enough large items to make the log roll over its segments.
  Load(int clients, long seed) {
    this(clients, seed, new Client.Paddings(100_000, 8));
  }

  private Load(int clients, long seed, Client.Paddings paddings) {
    for (int i = 0; i < clients; i++) {
      this.clients.add(new Client(i, seed, paddings));
    }
  }

  /// Creates a load with so many large items that the log exceeds its retention limit within
  /// seconds.
  static Load heavy(int clients, long seed) {
    return new Load(clients, seed, new Client.Paddings(380_000, 2));
  }

  void start(int port) {
    stopped = false;
    brokenRequests.clear();
    for (Client client : clients) {
      threads.add(Thread.ofVirtual().start(() -> run(client, port)));
    }
  }

  private void run(Client client, int port) {
    try {
      client.run(port, () -> stopped);
    } catch (IOException e) {
      brokenRequests.add(new BrokenRequest(client.sentAt(), e));
    } catch (AssertionError | RuntimeException e) {
      violations.add(e);
    }
  }

  /// Waits until every client has had at least the given number of writes acknowledged.
  void awaitWrites(int each) throws Exception {
    Await.until(
        WARM_LIMIT,
        "every client has written",
        () -> clients.stream().allMatch(client -> client.acknowledged() >= each));
  }

  /// Waits until all clients have finished, because of [#stop] or a lost connection, and fails if
  /// any found a violation.
  void join() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
    assertThat(violations).isEmpty();
  }

  void stop() {
    stopped = true;
  }

  /// Returns the requests of the last run that got no response.
  List<BrokenRequest> brokenRequests() {
    return List.copyOf(brokenRequests);
  }

  /// Checks that every item in the table has one of its possible values.
  void verify(ServerProcess server) throws IOException {
    try (Connection connection = server.connect()) {
      for (Client client : clients) {
        client.verify(connection);
      }
      int certain = sum(Client::increments);
      assertThat(Client.counter(connection))
          .as("the shared counter")
          .isBetween((long) certain, (long) certain + sum(Client::uncertainIncrements));
    }
  }

  int acknowledged() {
    return sum(Client::acknowledged);
  }

  int rejected() {
    return sum(Client::rejected);
  }

  private int sum(ToIntFunction<Client> counter) {
    return clients.stream().mapToInt(counter).sum();
  }

  /// A request that got no response.
  ///
  /// @param sentAt when the request was sent, in monotonic nanoseconds
  record BrokenRequest(long sentAt, IOException cause) {}
}
