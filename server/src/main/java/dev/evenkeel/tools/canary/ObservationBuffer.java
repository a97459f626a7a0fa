package dev.evenkeel.tools.canary;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Transport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// Keeps observations until an endpoint has accepted them. [#add] is thread-safe; the other methods
/// must be called by one thread at a time.
final class ObservationBuffer {
  private static final String OPERATION = DynamoClient.ADMIN + "ReportObservations";

  /// The API's limit for one report.
  private static final int BATCH_MAX = 1_000;

  /// Beyond this number of observations, the oldest are dropped.
  private static final int KEPT_MAX = 200_000;

  private static final int BATCHES_PER_FLUSH = 100;

  private final Transport transport;
  private final LongSupplier nanos;
  private final String run;
  private final Map<String, AttributeValue> sender;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`.
  private final Map<Observation, Long> counts = new LinkedHashMap<>();

  private final Deque<Batch> unsent = new ArrayDeque<>();
  private int kept;
  private long batches;

  /// A batch keeps its ID when it is sent again, so that the server can ignore a duplicate.
  private record Batch(String id, long nanos, List<Map.Entry<Observation, Long>> counts) {}

  /// @param nanos a monotonic clock
  /// @param run random for each start of the process
  /// @param sender the members that identify the sender in each report
  ObservationBuffer(
      Transport transport, LongSupplier nanos, String run, Map<String, AttributeValue> sender) {
    this.transport = transport;
    this.nanos = nanos;
    this.run = run;
    this.sender = sender;
  }

  void add(Observation observation) {
    lock.lock();
    try {
      if (counts.size() < KEPT_MAX) {
        counts.merge(observation, 1L, Long::sum);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Sends a report, even an empty one, followed by the backlog. The newest observations go first,
  /// because alarms need those most.
  ///
  /// @param isLast whether the sender is shutting down
  /// @throws ClientException if the endpoint has not accepted everything; the rest is kept
  void flush(Transport.Endpoint endpoint, boolean isLast)
      throws ClientException, InterruptedException {
    seal();
    for (int sent = 0; sent < BATCHES_PER_FLUSH && !unsent.isEmpty(); sent++) {
      Batch batch = unsent.getLast();
      long age = TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - batch.nanos);
      List<AttributeValue> observations =
          batch.counts.stream().map(each -> each.getKey().toJson(age, each.getValue())).toList();
      SequencedMap<String, AttributeValue> report = new LinkedHashMap<>(sender);
      report.putAll(
          JsonText.object("Id", batch.id, "Stopping", isLast, "Observations", observations)
              .values());
      transport.call(endpoint, OPERATION, new AttributeValue.M(report));
      kept -= unsent.removeLast().counts.size();
    }
  }

  /// Turns the observations since the last call into batches, which fixes their time.
  void seal() {
    List<Map.Entry<Observation, Long>> all;
    lock.lock();
    try {
      all = List.copyOf(new LinkedHashMap<>(counts).entrySet());
      counts.clear();
    } finally {
      lock.unlock();
    }
    for (int from = 0; from < all.size() || unsent.isEmpty(); from += BATCH_MAX) {
      unsent.add(
          new Batch(
              run + "-" + batches++,
              nanos.getAsLong(),
              all.subList(from, Math.min(all.size(), from + BATCH_MAX))));
    }
    kept += all.size();
    while (kept > KEPT_MAX) {
      kept -= unsent.removeFirst().counts.size();
    }
  }
}
