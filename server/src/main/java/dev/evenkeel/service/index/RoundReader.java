package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Reads a [Round] from a table partition's replica. Blocks on disk I/O.
///
/// @param pace determines the size of a backfill page
/// @param pageSlices the slices in a page while the server is busy
record RoundReader(
    StorageReplica base, GlobalIndex index, IndexOptions options, Pace pace, int pageSlices) {
  /// Reads the changes, and the next page of items to backfill, after a position.
  ///
  /// @param applied a slot that the replica has applied
  /// @param hasItems false for a split parent, whose items belong to its children
  Round read(IndexPosition from, long applied, boolean hasItems) throws IOException {
    Round.Backfill page = hasItems && !from.isBackfilled(base.partition()) ? page(from) : null;
    // Read this after the page, so that it covers every applied change, including those the page
    // reflects.
    ChangePosition newest = ChangeRecords.newest(base.store(), base.group());
    List<ChangeRecord> records =
        newest.compareTo(from.upTo()) <= 0
            ? List.of()
            : base.changes(from.upTo(), options.recordsMax(), options.bytesMax());
    ChangePosition last = records.isEmpty() ? from.upTo() : records.getLast().position();
    return last.compareTo(newest) >= 0
        ? new Round(records, last.max(ChangePosition.endOf(applied)), true, page)
        : new Round(records, last, false, null);
  }

  private Round.Backfill page(IndexPosition position) throws IOException {
    StoredKeys.Range all = PartitionKeys.items(base.partition());
    byte[] filled = position.filled().array();
    // After a split, the position may be inherited from the parent and precede this partition's
    // range.
    byte[] from = Arrays.compareUnsigned(filled, all.from()) > 0 ? filled : all.from();
    PageRead read =
        new PageRead(
            new StoredKeys.Range(from, all.to()),
            false,
            options.backfillItemsMax(),
            pace.stepSize(Math.toIntExact(options.bytesMax()), pageSlices),
            null,
            null);
    return switch (base.readForNode(read)) {
      case PageOutcome.Read(var page) -> new Round.Backfill(page.items(), end(page));
      case NotLeader _ -> throw new IOException("this replica is no longer the leader");
      case ReadRejected(var error) -> throw new IOException(error);
      case ReadFailed(var reason) -> throw new IOException(reason);
    };
  }

  private Bytes end(Page page) {
    return page.last() == null
        ? IndexPosition.end(base.partition())
        : new Bytes(
            StoredKeys.successor(
                BatchBuilder.storedKey(index, base.partition(), page.last()).array()));
  }
}
