package dev.evenkeel.service.expiry;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.ItemExpiry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Deletes expired items from locally led partitions, by the [TrustedTime].
public final class ExpirySweeper {
  /// Number of expiry entries read per page, which also bounds the deletions in flight.
  private static final int PAGE = 100;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final long MICROS_PER_SECOND = 1_000_000L;

  private final Environment environment;
  private final LocalNodes nodes;
  private final Catalogue catalogue;
  private final Supplier<Duration> delay;
  private final Predicate<Table> keepsExpired;
  private final FreshExpiries fresh;
  private final LateWrites late;
  private final Pace pace;
  private final Probes probes;
  private final Counter deleted;

  /// How many seconds overdue the oldest expired item was at the last sweep.
  private volatile long lagSeconds;

  private final BackgroundTask task;

  /// @param delay how long an expired item stays; it is overdue only after that time
  /// @param keepsExpired whether a test wants a table's expired items to stay for now
  /// @param isForDevelopment see [FreshExpiries]
  /// @param isForTests see [LateWrites]
  public ExpirySweeper(
      Environment environment,
      Telemetry telemetry,
      LocalNodes nodes,
      Catalogue catalogue,
      BackgroundScheduler scheduler,
      Supplier<Duration> delay,
      Predicate<Table> keepsExpired,
      BooleanSupplier isForDevelopment,
      boolean isForTests) {
    this.fresh = new FreshExpiries(isForDevelopment, () -> nodes.trustedTime().isDisputed());
    fresh.follow(nodes.trustedTime().read());
    this.late = new LateWrites(environment.clock());
    late.follow(nodes.trustedTime().read());
    Consumer<List<Command.Mutation>> onWrites = fresh::onWrites;
    nodes.forEach(
        node -> node.setExpiryListener(isForTests ? onWrites.andThen(late::onWrites) : onWrites));
    this.delay = delay;
    this.keepsExpired = keepsExpired;
    this.environment = environment;
    this.nodes = nodes;
    this.catalogue = catalogue;
    this.pace = scheduler.pace(Work.TTL);
    this.task = BackgroundTask.every("expiry-sweeper", POLL_INTERVAL, this::sweepAndRecordLag);
    this.probes = telemetry.probes();
    this.deleted = telemetry.counter("expiry.deleted.items", "Items deleted because they expired.");
    telemetry.gauge(
        "expiry.lag.seconds",
        "Seconds by which the oldest undeleted expired item was overdue at the last sweep.",
        () -> lagSeconds);
  }

  public BackgroundTask task() {
    return task;
  }

  private void sweepAndRecordLag() {
    lagSeconds = runOnce();
  }

  /// Sweeps every locally led partition once.
  ///
  /// @return how many seconds overdue the oldest expired item was
  long runOnce() {
    TrustedTime.Reading time = nodes.trustedTime().read();
    fresh.follow(time);
    late.follow(time);
    long lag = 0;
    for (StorageNode node : nodes) {
      for (StorageReplica replica : node.needingMaintenance()) {
        if (replica.schema().expiryAttribute() != null && replica.serves()) {
          lag = Math.max(lag, sweep(replica, time));
        }
      }
    }
    return lag;
  }

  /// Deletes all expired items in a locally led partition.
  ///
  /// @return how many seconds overdue the oldest one was
  private long sweep(StorageReplica replica, TrustedTime.Reading time) {
    Table table = table(replica.partition().table());
    if (table == null || keepsExpired.test(table) || late.isWithin(delay.get())) {
      return 0;
    }
    boolean isFresh = fresh.covers(table, time);
    long cutoff = cutoff(isFresh ? time.wallMicros() : time.micros());
    long oldest = -1;
    byte[] next = new byte[0];
    try {
      do {
        long now = ItemExpiry.clock(replica.schema(), replica.global().state().floor(), cutoff);
        ItemExpiry.Page page =
            ItemExpiry.due(replica.store(), replica.partition(), next, now, PAGE);
        if (isFresh && !fresh.covers(table, time)) {
          // A client with another clock may have written to this page.
          return 0;
        }
        oldest = oldest < 0 ? page.oldestSecond() : oldest;
        next = page.next();
        delete(replica, table.schema(), page.items(), now);
      } while (next.length > 0 && !task.isStopped() && replica.serves());
      sweepFresh(replica, table.schema(), cutoff(time.wallMicros()));
    } catch (IOException e) {
      task.failed("cannot read the expiry entries of table " + table.name(), e);
    }
    return oldest < 0 ? 0 : Math.max(0, cutoff - oldest);
  }

  private void sweepFresh(StorageReplica replica, TableSchema table, long cutoff)
      throws IOException {
    long now = ItemExpiry.clock(replica.schema(), replica.global().state().floor(), cutoff);
    List<BinaryItem> items = new ArrayList<>();
    for (byte[] entry : fresh.due(replica.group(), now)) {
      byte[] stored = replica.store().get(StoredKeys.expiringItem(table.id(), entry));
      @Nullable BinaryItem item = stored == null ? null : BinaryItem.wrap(stored);
      if (item != null && ItemExpiry.isDue(item, replica.schema().expiryAttribute(), now)) {
        items.add(item);
      }
      if (items.size() == PAGE) {
        delete(replica, table, items, now);
        items.clear();
      }
    }
    delete(replica, table, items, now);
  }

  private void delete(StorageReplica replica, TableSchema table, List<BinaryItem> items, long now)
      throws InterruptedIOException {
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>(items.size());
    for (BinaryItem item : items) {
      CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
      replica.write(
          deletion(table, item, now),
          environment.clock().monotonicNanos() + Request.DEADLINE.toNanos(),
          CallTimer.NONE,
          outcome::complete);
      outcomes.add(outcome);
      pace.charge(1);
    }
    for (CompletableFuture<WriteOutcome> outcome : outcomes) {
      switch (outcome.join()) {
        case WriteOutcome.Applied _ -> {
          deleted.increment();
          probes.hit("expiry.item-deleted");
        }
        case WriteOutcome.ConditionFailed _ -> probes.hit("expiry.item-renewed");
        // For any other outcome, the next sweep checks the item again.
        default -> probes.hit("expiry.deletion-not-applied");
      }
    }
  }

  /// Returns a write that deletes the item only if it has expired.
  ///
  /// @param now seconds since the epoch
  static ItemWrite deletion(TableSchema table, BinaryItem item, long now) {
    return ItemWrite.of(table, item, new ItemWrite.Change.Expire(now));
  }

  private @Nullable Table table(long id) {
    return catalogue.owner(id);
  }

  /// Returns the time by which an item must have expired to be deleted now, in epoch seconds.
  private long cutoff(long nowMicros) {
    long now = Math.floorDiv(nowMicros, MICROS_PER_SECOND);
    return Math.max(0, now - delay.get().toSeconds());
  }
}
