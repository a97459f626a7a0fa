package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the writes that a link must send. After a split, it first reads those that the split
/// parents accepted for its key range. Not thread-safe. Blocks on disk I/O.
final class RecordReader {
  /// The size limit of the records that one read returns. Each may have two images.
  static final int BYTES_MAX = 2 << 20;

  private final Sender sender;
  private final SendContext context;

  /// When reads of a split parent began to fail, on the monotonic clock; null if the last one
  /// succeeded.
  private @Nullable Long parentFailingSince;

  /// A point in the partition's history.
  ///
  /// @param micros every write up to this time is at or before the position
  record Point(ChangePosition position, long micros) {}

  /// @param items the latest write to each item
  /// @param commits the commit time of every write
  /// @param mayGrow whether there were records, but too few for a full batch
  record Writes(List<VersionedItem> items, List<Long> commits, Point end, boolean mayGrow) {}

  RecordReader(Sender sender) {
    this.sender = sender;
    this.context = sender.context();
  }

  /// Returns the point after all applied entries.
  Point end() {
    ReplicaState state = sender.replica().state();
    return new Point(ChangePosition.endOf(state.appliedSlot()), state.newestCommit());
  }

  /// Returns the writes after a point, or null if some of their records no longer exist.
  @Nullable Writes after(Point from, int recordsMax) throws IOException {
    StorageReplica replica = sender.replica();
    for (ReplicationState.Ancestor ancestor : replica.global().state().ancestors()) {
      if (ancestor.isAfter(from.position)) {
        return ofParent(ancestor, from, recordsMax);
      }
    }
    // Order matters: the records include everything up to this point, and a concurrent trim is
    // noticed.
    Point end = end();
    List<ChangeRecord> records = replica.changes(from.position, recordsMax, BYTES_MAX);
    return ChangeRecords.trimmed(replica.store(), replica.group()).compareTo(from.position) > 0
        ? null
        : writes(records, end, recordsMax, false);
  }

  private @Nullable Writes ofParent(ReplicationState.Ancestor parent, Point from, int recordsMax)
      throws IOException {
    ChangesPage page;
    try {
      page =
          context
              .router()
              .changes(
                  new Request.ReadChanges(
                      parent.group(), from.position, recordsMax, BYTES_MAX, true));
    } catch (ApiException e) {
      long since = Objects.requireNonNullElse(parentFailingSince, context.now());
      parentFailingSince = since;
      if (context.now() - since < context.options().parentTimeout().toNanos()) {
        throw e;
      }
      parentFailingSince = null;
      return null;
    }
    parentFailingSince = null;
    if (page.applied() < parent.slot()) {
      throw new IOException("the split parent has not applied its split yet");
    }
    context.hit("global.parent-read");
    return page.trimmed().compareTo(from.position) > 0
        ? null
        : writes(
            page.records(),
            new Point(ChangePosition.endOf(parent.slot()), from.micros),
            recordsMax,
            true);
  }

  /// @param end the point to continue from if there are no records
  /// @param ofParent whether some records may belong to another child
  private Writes writes(List<ChangeRecord> records, Point end, int recordsMax, boolean ofParent) {
    TableSchema table = sender.outbox().table();
    Map<List<AttributeValue>, VersionedItem> latest = new LinkedHashMap<>();
    List<Long> commits = new ArrayList<>();
    long bytes = 0;
    for (ChangeRecord record : records) {
      bytes += (long) BinaryItem.weightOf(record.before()) + BinaryItem.weightOf(record.after());
      if (record.outgoing() == null) {
        continue;
      }
      BinaryItem image =
          record.after() != null
              ? record.after()
              : VersionedItem.key(table.keys(), Objects.requireNonNull(record.before()));
      ItemWrite key = ItemWrite.of(table, image, ItemWrite.Change.Check.INSTANCE);
      if (!ofParent || PartitionKeys.isIn(sender.replica().partition(), key.storedKey())) {
        latest.put(
            key.keyValues(),
            new VersionedItem(image, record.outgoing().version(), record.after() == null));
        commits.add(record.commitMicros());
      }
    }
    // The last record's entry may have more records, which have the same commit time.
    Point reached =
        records.isEmpty()
            ? end
            : new Point(records.getLast().position(), records.getLast().commitMicros() - 1);
    return new Writes(
        List.copyOf(latest.values()),
        commits,
        reached,
        !records.isEmpty() && records.size() < recordsMax && bytes < BYTES_MAX / 2);
  }
}
