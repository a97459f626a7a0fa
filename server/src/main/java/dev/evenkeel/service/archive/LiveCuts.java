package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Backoff;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Obtains from the leaders a [LogCut] that has every write acknowledged so far, and whole
/// transactions only. Serves one request. Methods block. Not thread-safe.
final class LiveCuts {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Backoff BACKOFF = Backoff.ofMillis(10, 500);
  private static final long MILLI = 1_000;
  private static final long SECOND = 1_000_000;

  private final Environment environment;
  private final RequestRouter router;
  private final List<Long> table;
  private final List<Long> withLedger;
  private final long deadline;

  LiveCuts(Environment environment, RequestRouter router, Partitioning table, Partitioning ledger) {
    this.environment = environment;
    this.router = router;
    this.table = table.groups();
    this.withLedger = Stream.concat(table.groups().stream(), ledger.groups().stream()).toList();
    this.deadline = environment.clock().monotonicNanos() + TIMEOUT.toNanos();
  }

  /// Writes nothing if the logs are idle, so that a full archive can still serve the cut. Two equal
  /// readings show that all logs had these positions at one instant.
  LogCut current() {
    SortedMap<Long, Long> slots = slots();
    return slots.equals(slots()) ? LogCut.at(slots) : at(Math.ceilDiv(leaderTime(), MILLI) * MILLI);
  }

  /// Waits for the next whole second of commit time, and cuts there. Some SDKs drop the fraction of
  /// a time that they send back.
  ///
  /// Commit times stay ahead of a clock that has been set back, so that second may be in the
  /// future. If it is near, this waits until the clock shows it.
  ///
  /// @param clockMicros the time on the region clock
  LogCut atNextSecond(long clockMicros) {
    long committed = leaderTime();
    long micros = Math.ceilDiv(committed, SECOND) * SECOND;
    long now =
        committed - clockMicros > RecoveryWindow.CLOCK_STEP_MAX
            ? committed
            : Math.min(committed, clockMicros);
    var _ = pause(Duration.of(micros - now, ChronoUnit.MICROS));
    return at(micros);
  }

  /// Returns a commit time after those of all acknowledged writes.
  long leaderTime() {
    return Collections.max(close(0).values());
  }

  /// Returns a cut with exactly the writes up to a commit time. The ledger's positions are read
  /// after all transactions up to that time have been decided.
  private LogCut at(long micros) {
    close(micros);
    return new LogCut(micros, slots());
  }

  private SortedMap<Long, Long> close(long micros) {
    return collect(
        table,
        (group, done) -> router.change(new Request.CloseTime(group, micros), done::complete));
  }

  private SortedMap<Long, Long> slots() {
    return collect(
        withLedger,
        (group, done) -> router.read(new Request.ReadItems(group, List.of()), done::complete));
  }

  /// Returns the number in each group's response. A split group is replaced by its children.
  private SortedMap<Long, Long> collect(
      List<Long> groups, BiConsumer<Long, CompletableFuture<Outcome>> request) {
    SortedMap<Long, Long> numbers = new TreeMap<>();
    List<Long> remaining = new ArrayList<>(groups);
    for (int attempts = 0; ; attempts++) {
      SortedMap<Long, CompletableFuture<Outcome>> calls = new TreeMap<>();
      remaining.forEach(group -> calls.put(group, new CompletableFuture<>()));
      remaining.clear();
      calls.forEach(request);
      calls.forEach((group, call) -> {
        switch (call.join()) {
          case WriteOutcome.Transacted(long micros, _) -> numbers.put(group, micros);
          case MultiReadOutcome.Items(long slot, _) -> numbers.put(group, slot);
          case NotLeader ended when ended.isSplit() ->
              ended.children().forEach(child -> remaining.add(child.group()));
          default -> remaining.add(group);
        }
      });
      if (remaining.isEmpty()) {
        return numbers;
      }
      if (!pause(BACKOFF.delay(attempts))) {
        throw ApiException.of(
            ApiException.Kind.SERVICE_UNAVAILABLE,
            "cannot determine the latest state: partition "
                + remaining.getFirst()
                + " is unavailable or has an unfinished transaction");
      }
    }
  }

  /// Returns whether time remains.
  private boolean pause(Duration time) {
    try {
      environment.tasks().pause(time);
      return environment.clock().monotonicNanos() - deadline < 0;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
