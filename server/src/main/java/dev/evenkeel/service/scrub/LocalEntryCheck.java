package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.Correction;
import dev.evenkeel.replication.partition.DerivedEntries;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.ScrubAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Checks a partition's totals, local index entries and expiry entries against its items, and
/// repairs them. The check uses one snapshot, so concurrent writes cannot disturb it. Not
/// thread-safe.
final class LocalEntryCheck {
  private final ScrubJob job;
  private final ReplicaState state;
  private final PartitionSchema schema;

  /// Null for a partition of an index or a system table, which has no such entries.
  private final @Nullable TableSchema table;

  private final long[] counts = new long[Limits.LOCAL_INDEXES_MAX + 1];
  private final long[] sizes = new long[Limits.LOCAL_INDEXES_MAX + 1];
  private final Sums localIndexes = new Sums(new HashSum(), new HashSum());
  private final Sums expiry = new Sums(new HashSum(), new HashSum());
  private boolean isBackfilling;
  private @Nullable IOException problem;

  private record Sums(HashSum expected, HashSum found) {
    boolean differ() {
      return !expected.isSameAs(found);
    }
  }

  LocalEntryCheck(ScrubJob job, ScrubAccess.Snapshot snapshot, @Nullable TableSchema table) {
    this.job = job;
    this.state = snapshot.state();
    this.schema = snapshot.schema();
    this.table = table;
  }

  /// Adds a pair of the snapshot.
  void add(byte[] key, byte[] value) {
    if (StoredKeys.isItem(key)) {
      count(0, value);
      try {
        entries(key, value)
            .forEach(entry -> sums(entry.key()).expected.add(entry.key(), entry.value()));
      } catch (IOException e) {
        problem = e;
      }
    } else if (DerivedEntries.isEntry(key)) {
      sums(key).found.add(key, value);
      if (!isExpiry(key)) {
        count(Math.clamp(key[Long.BYTES + 1], 1, Limits.LOCAL_INDEXES_MAX), value);
      }
    } else if (StoredKeys.isOf(StoredKeys.Kind.EXPIRY_BACKFILL, key)) {
      isBackfilling = true;
    }
  }

  private void count(int index, byte[] value) {
    counts[index]++;
    sizes[index] += BinaryItem.sizeOf(StoredItems.parse(value));
  }

  private Sums sums(byte[] key) {
    return isExpiry(key) ? expiry : localIndexes;
  }

  private static boolean isExpiry(byte[] key) {
    return StoredKeys.isOf(StoredKeys.Kind.EXPIRY_ENTRY, key);
  }

  private List<Command.Mutation.Put> entries(byte[] key, byte @Nullable [] value)
      throws IOException {
    if (table == null || (table.localIndexes().isEmpty() && schema.expiryAttribute() == null)) {
      return List.of();
    }
    @Nullable BinaryItem item = StoredItems.require(table, key, value);
    return item == null
        ? List.of()
        : new DerivedEntries(table, job.partition().group(), schema.expiryAttribute())
            .of(key, item);
  }

  /// Reports and repairs any difference. Call this only once the replicas are known to be equal.
  ScrubMessage.Report finish(Findings findings) throws IOException {
    if (problem != null) {
      throw problem;
    }
    if (table != null && (localIndexes.differ() || (expiry.differ() && !isBackfilling))) {
      findings.report(
          ScrubFinding.Kind.LOCAL_ENTRIES,
          ScrubFinding.State.REPAIRING,
          job.partition(),
          0,
          "had local index entries or TTL entries that differed from its items; they are derived again",
          repairEntries(table));
      return ScrubMessage.Report.notCompared("its entries have just been repaired");
    }
    PartitionStats error = PartitionStats.NONE;
    for (int index = 0; index < counts.length; index++) {
      Total recorded = state.total(index);
      if (!recorded.equals(new Total(counts[index], sizes[index]))) {
        error =
            error.plus(index, counts[index] - recorded.count(), sizes[index] - recorded.bytes());
      }
    }
    if (!error.pairs().isEmpty()) {
      findings.report(
          ScrubFinding.Kind.TOTALS,
          ScrubFinding.State.REPAIRING,
          job.partition(),
          0,
          String.format(
              Locale.ROOT,
              "had wrong totals, which are corrected: it recorded %d items with %d bytes, and holds %d with %d bytes",
              state.items().count(),
              state.items().bytes(),
              counts[0],
              sizes[0]),
          List.of());
      correctTotals(error);
      return ScrubMessage.Report.notCompared("its totals have just been corrected");
    }
    return isBackfilling
        ? ScrubMessage.Report.notCompared("its TTL entries are being backfilled")
        : ScrubMessage.Report.EQUAL;
  }

  /// Later writes change the totals and the contents alike, so the error is still the same. A
  /// command needs a mutation, and rewriting the schema changes nothing.
  private void correctTotals(PartitionStats error) throws IOException {
    byte[] key = StoredKeys.partitionSchema(job.partition().group());
    job.replica()
        .scrub()
        .propose((latest, now) ->
            new Correction.Effect(
                error,
                now.isRetired() ? List.of() : List.of(Correction.set(key, latest.get(key)))));
  }

  /// Looks up the entries of every item, and the item of every entry.
  ///
  /// @return some of the items whose entries were wrong
  private List<String> repairEntries(TableSchema owner) throws IOException {
    List<String> repaired = new ArrayList<>();
    job.scan(
        job.replica().store(),
        PartitionKeys.everything(job.partition()),
        (key, value) -> {
          if (StoredKeys.isItem(key)) {
            for (Command.Mutation.Put entry : entries(key, value)) {
              repair(key, entry.key(), repaired);
            }
          } else if (DerivedEntries.isEntry(key)) {
            byte @Nullable [] item =
                isExpiry(key)
                    ? StoredKeys.expiringItem(owner.id(), key)
                    : StoredItems.itemKey(owner, StoredItems.parse(value));
            repair(item, key, repaired);
          }
        });
    return repaired;
  }

  /// A first evaluation reads the applied state, which spares the leader the entries that are
  /// right.
  ///
  /// @param item the stored key of the entry's item, or null if the entry names none
  private void repair(byte @Nullable [] item, byte[] entry, List<String> repaired)
      throws IOException {
    Correction correction =
        (latest, now) -> {
          byte @Nullable [] expected = null;
          for (Command.Mutation.Put each :
              item == null ? List.<Command.Mutation.Put>of() : entries(item, latest.get(item))) {
            expected = Arrays.equals(each.key(), entry) ? each.value() : expected;
          }
          boolean isWrong =
              now.generation() == schema.generation()
                  && !Arrays.equals(expected, latest.get(entry));
          return Correction.Effect.of(
              isWrong ? List.of(Correction.set(entry, expected)) : List.of());
        };
    if (!correction.evaluate(job::get, schema).mutations().isEmpty()
        && job.replica().scrub().propose(correction)
        && repaired.size() < Findings.KEYS_MAX) {
      repaired.add(KeyText.of(item == null ? entry : item));
    }
  }
}
