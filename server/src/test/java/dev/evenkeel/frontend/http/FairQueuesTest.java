package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/// Runs clients in simulated time against one event loop and a model of the cluster.
class FairQueuesTest {
  private static final long MILLI = 1_000_000;
  private static final int SECONDS = 4;

  private record Event(long at, int order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingInt(Event::order));
  private long now;
  private int sequence;
  private int served;
  private long clusterFreeAt;
  private final FairQueues queues = new FairQueues(() -> now, task -> at(now, task));

  private void at(long time, Runnable action) {
    events.add(new Event(time, sequence++, action));
  }

  private void run(long commitNanos) {
    queues.tick(0, commitNanos, true);
    for (long time = 0; time <= SECONDS * 1_000 * MILLI; time += EventLoopState.TICK.toNanos()) {
      at(time, () -> queues.tick(now, commitNanos, true));
    }
    while (now < SECONDS * 1_000 * MILLI) {
      Event next = events.remove();
      now = Math.max(now, next.at);
      next.action.run();
    }
  }

  /// Serves 5,000 requests per second in order of arrival.
  private long sharedCluster() {
    clusterFreeAt = Math.max(now, clusterFreeAt) + MILLI / 5;
    return clusterFreeAt + MILLI;
  }

  private final class Table {
    private final int hash = sequence++;
    private final List<Long> millis = new ArrayList<>();

    /// Returns when a request that starts now ends.
    private final LongSupplier service;

    Table(LongSupplier service) {
      this.service = service;
    }

    Table withClients(int clients) {
      for (int i = 0; i < clients; i++) {
        send(0, true);
      }
      return this;
    }

    Table withRate(int perSecond) {
      for (int i = 0; i < SECONDS * perSecond; i++) {
        send(i * 1_000L * MILLI / perSecond, false);
      }
      return this;
    }

    private void send(long due, boolean repeats) {
      FairQueues.Request request =
          new FairQueues.Request() {
            @Override
            void start(long waitedNanos) {
              at(
                  service.getAsLong(),
                  () -> {
                    queues.finish(this, false);
                    millis.add((now - due) / MILLI);
                    if (repeats) {
                      send(now, true);
                    }
                  });
            }

            @Override
            void reject(long waitedNanos) {
              throw new AssertionError("rejected after " + waitedNanos);
            }

            @Override
            int commits() {
              return 1;
            }
          };
      at(due, () -> queues.submit(hash, 1_000, request));
    }

    long slowest(int skipped) {
      return millis.stream().skip(skipped).max(Long::compare).orElseThrow();
    }
  }

  @Test
  void quietTableDoesNotWaitForABacklogAndTheClusterStaysBusy() {
    Table noisy = new Table(this::sharedCluster).withClients(6_000);
    Table quiet = new Table(this::sharedCluster).withRate(50);
    run(0);
    assertThat(quiet.slowest(0)).isLessThan(35);
    assertThat(noisy.millis.size()).isGreaterThan(SECONDS * 4_900);
  }

  @Test
  void tablesGetEqualTimeOnTheLoopWhateverTheirRequestsCost() {
    Table cheap = new Table(() -> now += MILLI / 50).withClients(200);
    Table costly = new Table(() -> now += MILLI / 5).withClients(2_000);
    Table quiet = new Table(() -> now).withRate(50);
    run(0);
    assertThat(cheap.millis.size() / (double) costly.millis.size()).isBetween(9.0, 11.0);
    assertThat(quiet.slowest(0)).isLessThan(5);
  }

  @Test
  void shortIterationsStartTheirRequestsWithoutWaiting() {
    Table table =
        new Table(() -> {
          served++;
          return now += MILLI / 5;
        });
    int perIteration = 3;
    for (int i = 1; i <= 10; i++) {
      for (int request = 0; request < perIteration; request++) {
        table.send(i * 10L * MILLI, false);
      }
      int expected = i * perIteration;
      at(i * 10L * MILLI, () -> assertThat(served).isEqualTo(expected));
    }
    run(0);
    assertThat(table.millis).hasSize(10 * perIteration);
  }

  @Test
  void lateTableGetsItsShareOfTheCluster() {
    Table first = new Table(this::sharedCluster).withClients(2_000);
    Table late = new Table(this::sharedCluster);
    at(1_000 * MILLI, () -> late.withClients(2_000));
    at(3_000 * MILLI, () -> List.of(first, late).forEach(each -> each.millis.clear()));
    run(0);
    assertThat(late.millis.size() / (double) first.millis.size()).isBetween(0.8, 1.25);
  }

  @Test
  void slowDisksDoNotLimitThroughput() {
    Table table = new Table(() -> now + 180 * MILLI).withRate(1_000);
    run(180 * MILLI);
    assertThat(table.slowest(3_000)).isLessThan(200);
  }

  @Test
  void stuckPartitionDoesNotBlockTheOthers() {
    Table table =
        new Table(() -> served++ % 3 == 0 ? Long.MAX_VALUE : now + 2 * MILLI).withRate(3_000);
    run(0);
    assertThat(table.slowest(0)).isLessThan(10);
    assertThat(table.millis.size()).isGreaterThan(SECONDS * 1_990);
  }

  @Test
  void excessIsRejectedWithoutBeingExecuted() {
    HttpHarness http = new HttpHarness(HttpHarness.limits(1_000, 1 << 20));
    String quiet = "{\"TableName\":\"quiet\"}";
    http.send(
        HttpHarness.post("PutItem", "{\"TableName\":\"noisy\"}").repeat(100)
            + HttpHarness.post("PutItem", quiet));
    assertThat(http.dispatcher.bodies).hasSize(33).endsWith(quiet);

    http.advanceClock(FairQueues.WAIT_MAX);
    http.dispatcher.respondToAll();

    assertThat(http.take()).hasSize(101).filteredOn(reply -> reply.status() == 503).hasSize(68);
    assertThat(http.dispatcher.bodies).hasSize(33);
  }
}
