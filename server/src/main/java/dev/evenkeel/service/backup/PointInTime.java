package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.ArchiveReader;
import dev.evenkeel.service.archive.PartitionRebuilder;
import dev.evenkeel.service.archive.Progress;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reads the items that tables had at one point in time from the archived log. Thread-safe. Methods
/// block.
public final class PointInTime implements AutoCloseable {
  private final ArchiveContext context;
  private final Backup.Moment moment;
  private final ArchivedLedger ledger;

  /// The archive is read as of this time on the monotonic clock.
  private volatile long asOfNanos;

  /// Receives the items of one partition.
  public interface Visitor {
    void visit(Partition partition, Cursor items) throws IOException;
  }

  public PointInTime(ArchiveContext context, Backup.Moment moment) {
    this.context = context;
    this.moment = moment;
    this.ledger = new ArchivedLedger(moment, context.stores());
    this.asOfNanos = context.environment().clock().monotonicNanos();
  }

  /// Rebuilds the wanted partitions of a table in key order, with every transaction applied
  /// entirely or not at all.
  ///
  /// @param stores see [PartitionRebuilder]
  /// @throws IOException if required data is missing from the archive, possibly only temporarily
  void read(
      Partitioning table, Predicate<Partition> wanted, ScratchStore.Opener stores, Visitor visitor)
      throws IOException {
    read(table, wanted, stores, UnaryOperator.identity(), visitor);
  }

  /// Like the other `read`, but lets the caller configure the rebuilder.
  public void read(
      Partitioning table,
      Predicate<Partition> wanted,
      ScratchStore.Opener stores,
      UnaryOperator<PartitionRebuilder> configure,
      Visitor visitor)
      throws IOException {
    try (ArchiveReader reader = context.readers().open(moment.region(), asOfNanos)) {
      @Nullable LogCut cut = moment.cut();
      if (cut == null) {
        reader.requireUnambiguous(moment.micros());
      }
      configure
          .apply(
              cut == null
                  ? new PartitionRebuilder(reader, table, moment.micros(), stores)
                  : new PartitionRebuilder(reader, table, cut, stores))
          .reportingTo(new PacedReplay(context.scheduler()))
          .rebuild(
              wanted,
              (store, partition) -> {
                Map<Transaction, Boolean> outcomes = new HashMap<>();
                for (Transaction transaction : OrphanedLocks.transactions(store, partition)) {
                  outcomes.put(transaction, ledger.hasCommitted(reader, transaction));
                }
                OrphanedLocks.resolve(store, partition, outcomes::get);
                StoredKeys.Range items = PartitionKeys.items(partition);
                try (Cursor cursor = store.scanOnce(items.from(), items.to())) {
                  visitor.visit(partition, cursor);
                }
              });
    } catch (IOException e) {
      asOfNanos = context.environment().clock().monotonicNanos();
      throw e;
    }
  }

  private record PacedReplay(BackgroundScheduler scheduler) implements Progress {
    @Override
    public void onRead(long bytes) throws IOException {
      scheduler.awaitResume(() -> false);
      scheduler.pace(Work.REPLAY).charge(bytes);
    }

    @Override
    public void onDecompressed(long bytes) {
      scheduler.pace(Work.REPLAY).yieldAfter(bytes);
    }
  }

  @Override
  public void close() {
    ledger.close();
  }
}
