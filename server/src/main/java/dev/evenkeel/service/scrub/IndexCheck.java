package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.cluster.message.ScrubMessage.Entry;
import dev.evenkeel.cluster.message.ScrubMessage.Report;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.Correction;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares global indexes with their tables, and repairs them. Methods block.
///
/// The leader of a table partition looks up the entry of each item, and the leader of an index
/// partition has the item of each entry looked up. Writes make many of these lookups disagree, so
/// the table partition's leader then decides: an entry is wrong only if, after the index has passed
/// a slot, it matches no version that its item has had since that slot.
record IndexCheck(ScrubContext context, ScrubClient client, Findings findings) {
  private static final int PAGE_ENTRIES_MAX = 500;
  private static final int RECORDS_MAX = 1_000;
  private static final long RECORD_BYTES_MAX = 1 << 20;

  private static final Report REPAIRED = Report.notCompared("its index has just been repaired");

  private interface PageVisitor {
    Report visit(List<Entry> page) throws IOException;
  }

  private interface EntrySource {
    @Nullable Entry of(byte[] key, byte[] value) throws IOException;
  }

  /// See [ScrubMessage.CheckIndexes].
  Report check(ScrubJob job) throws IOException {
    Table table = table(job);
    Report report = Report.EQUAL;
    for (TableIndex each : table.derivedState().globalIndexes()) {
      GlobalIndex index = each.definition();
      if (each.serves() && table.id() == job.partition().table()) {
        report = report.and(checkItems(job, table.schema(), index));
      } else if (each.serves() && index.id() == job.partition().table()) {
        report = report.and(checkIndexPartition(job, table.schema(), index));
      }
    }
    return report;
  }

  private Table table(ScrubJob job) throws IOException {
    @Nullable Table table = context.catalogue().owner(job.partition().table());
    if (table == null) {
      throw new IOException("its leader does not know the table");
    }
    return table;
  }

  private Report checkItems(ScrubJob job, TableSchema table, GlobalIndex index) throws IOException {
    return forEachPage(
        job,
        (key, value) -> {
          @Nullable GlobalIndexEntry entry =
              GlobalIndexEntry.of(index, StoredItems.require(table, key, value));
          return entry == null
              ? null
              : new Entry(new Bytes(key), entry.key(), HashSum.fingerprint(entry.item().bytes()));
        },
        expected -> {
          Map<Bytes, Long> found = fingerprints(job, index.id(), expected);
          return decide(
              job,
              index,
              expected.stream()
                  .filter(each -> !Objects.equals(found.get(each.key()), each.fingerprint()))
                  .toList());
        });
  }

  private Report checkIndexPartition(ScrubJob job, TableSchema table, GlobalIndex index)
      throws IOException {
    return forEachPage(
        job,
        (key, value) -> {
          // An entry that names no item is checked against a key that no item can have.
          byte[] item =
              Objects.requireNonNullElse(
                  StoredItems.itemKey(table, StoredItems.parse(value)),
                  StoredKeys.all(table.id(), StoredKeys.Kind.ITEM).from());
          return new Entry(new Bytes(item), new Bytes(key), HashSum.fingerprint(value));
        },
        found -> {
          Report report = Report.EQUAL;
          for (Map.Entry<Long, List<Entry>> part :
              byPartition(table.id(), found, Entry::item).entrySet()) {
            report =
                report.and(
                    client.onLeader(
                        part.getKey(),
                        new ScrubMessage.CheckEntries(index.id(), part.getValue()),
                        Report.class,
                        job::isAbandoned));
          }
          return report;
        });
  }

  /// Visits the partition's items in pages. No cursor is open while a page is visited.
  private static Report forEachPage(ScrubJob job, EntrySource source, PageVisitor visitor)
      throws IOException {
    StoredKeys.Range items = PartitionKeys.items(job.partition());
    Report report = Report.EQUAL;
    byte[] from = items.from();
    for (int read = PAGE_ENTRIES_MAX; read == PAGE_ENTRIES_MAX; ) {
      List<Entry> page = new ArrayList<>();
      try (Cursor cursor = job.replica().store().scanOnce(from, items.to())) {
        for (read = 0; read < PAGE_ENTRIES_MAX && cursor.next(); read++) {
          byte[] key = cursor.key();
          byte[] value = cursor.value();
          Optional.ofNullable(source.of(key, value)).ifPresent(page::add);
          from = StoredKeys.successor(key);
          job.charge((long) key.length + value.length);
        }
      }
      job.requireLeader();
      report = report.and(visitor.visit(page));
    }
    return report;
  }

  /// @param number the ID of the table or index that stores the keys
  private Map<Long, List<Entry>> byPartition(
      long number, List<Entry> entries, Function<Entry, Bytes> key) throws IOException {
    @Nullable Partitioning partitioning = context.catalogue().partitioning(number);
    if (partitioning == null) {
      throw new IOException("its table or index has been deleted");
    }
    return entries.stream()
        .collect(
            Collectors.groupingBy(
                each -> PartitionKeys.group(partitioning, key.apply(each).array()),
                TreeMap::new,
                Collectors.toList()));
  }

  /// Returns the fingerprints that the index has now, by entry key.
  private Map<Bytes, Long> fingerprints(ScrubJob job, long index, List<Entry> entries)
      throws IOException {
    Map<Bytes, Long> found = new HashMap<>();
    for (Map.Entry<Long, List<Entry>> part : byPartition(index, entries, Entry::key).entrySet()) {
      List<Bytes> keys = part.getValue().stream().map(Entry::key).toList();
      List<Long> values =
          client
              .onLeader(
                  part.getKey(),
                  new ScrubMessage.GetFingerprints(keys),
                  ScrubMessage.Fingerprints.class,
                  job::isAbandoned)
              .values();
      for (int i = 0; i < keys.size(); i++) {
        found.put(keys.get(i), values.get(i));
      }
    }
    return found;
  }

  /// See [ScrubMessage.GetFingerprints].
  static ScrubMessage.Fingerprints fingerprints(ScrubJob job, List<Bytes> keys) throws IOException {
    List<Long> values = new ArrayList<>();
    for (Bytes key : keys) {
      values.add(HashSum.fingerprint(job.get(key.array())));
    }
    job.requireLeader();
    return new ScrubMessage.Fingerprints(values);
  }

  /// See [ScrubMessage.CheckEntries].
  Report checkEntries(ScrubJob job, long id, List<Entry> found) throws IOException {
    GlobalIndex index = maintained(job, id);
    List<Entry> suspects = new ArrayList<>();
    for (Entry entry : found) {
      if (fingerprint(expected(index, entry, item(job, entry))) != entry.fingerprint()) {
        suspects.add(entry);
      }
    }
    return decide(job, index, suspects);
  }

  /// @throws IOException unless the table partition records its changes for the index
  private static GlobalIndex maintained(ScrubJob job, long id) throws IOException {
    return job.replica().schema().globalIndexes().stream()
        .filter(index -> index.id() == id)
        .findFirst()
        .orElseThrow(() -> new IOException("its table or index has been deleted"));
  }

  private @Nullable BinaryItem item(ScrubJob job, Entry entry) throws IOException {
    return StoredItems.require(
        table(job).schema(), entry.item().array(), job.get(entry.item().array()));
  }

  /// Returns the value that a version of an item requires under the entry's key, or null.
  private static @Nullable BinaryItem expected(
      GlobalIndex index, Entry entry, @Nullable BinaryItem item) {
    @Nullable GlobalIndexEntry derived = GlobalIndexEntry.of(index, item);
    return derived != null && derived.key().equals(entry.key()) ? derived.item() : null;
  }

  private static long fingerprint(@Nullable BinaryItem entry) {
    return HashSum.fingerprint(entry == null ? null : entry.bytes());
  }

  /// Repairs those of the suspects that are wrong.
  private Report decide(ScrubJob job, GlobalIndex index, List<Entry> suspects) throws IOException {
    if (suspects.isEmpty()) {
      return Report.EQUAL;
    }
    StorageReplica replica = job.replica();
    long slot = replica.state().appliedSlot();
    job.awaitTrue(
        () -> context.propagator().hasDelivered(replica, index.id(), slot),
        context.options().catchUpTimeout(),
        "index " + index.name() + " lags behind it");
    Map<Bytes, Long> found = fingerprints(job, index.id(), suspects);
    List<Entry> wrong = new ArrayList<>();
    for (Entry entry : suspects) {
      long fingerprint = Objects.requireNonNull(found.get(entry.key()));
      if (fingerprint(expected(index, entry, item(job, entry))) != fingerprint) {
        wrong.add(new Entry(entry.item(), entry.key(), fingerprint));
      }
    }
    // The items were read first, so each of their earlier versions is in a record by now.
    removeExplained(job, index, slot, wrong);
    maintained(job, index.id());
    job.requireLeader();
    return wrong.isEmpty() ? Report.EQUAL : repair(job, index, wrong);
  }

  /// Removes the entries that match a version that their item has had since the slot.
  private static void removeExplained(
      ScrubJob job, GlobalIndex index, long slot, List<Entry> entries) throws IOException {
    StorageReplica replica = job.replica();
    ChangePosition start = ChangePosition.endOf(slot);
    ChangePosition end = ChangeRecords.newest(replica.store(), replica.group());
    ChangePosition position = start;
    while (!entries.isEmpty() && position.compareTo(end) < 0) {
      List<ChangeRecord> records = replica.changes(position, RECORDS_MAX, RECORD_BYTES_MAX);
      if (records.isEmpty()) {
        break;
      }
      for (ChangeRecord record : records) {
        BinaryItem either =
            Objects.requireNonNull(record.after() == null ? record.before() : record.after());
        Bytes item =
            new Bytes(
                new PageRead.Fetch(job.partition().table(), index.keys().table())
                    .storedKey(either));
        entries.removeIf(each ->
            each.item().equals(item)
                && fingerprint(expected(index, each, record.before())) == each.fingerprint());
      }
      position = records.getLast().position();
    }
    if (!entries.isEmpty()
        && ChangeRecords.trimmed(replica.store(), replica.group()).compareTo(start) > 0) {
      throw new IOException(
          "its items changed too quickly for index " + index.name() + " to be checked");
    }
  }

  /// A concurrent change of an item can overtake its repair, so the check is repeated afterwards.
  private Report repair(ScrubJob job, GlobalIndex index, List<Entry> wrong) throws IOException {
    findings.report(
        ScrubFinding.Kind.GLOBAL_INDEX,
        ScrubFinding.State.REPAIRING,
        job.partition(),
        0,
        "had items whose entries in index " + index.name() + " were wrong; they are derived again",
        wrong.stream().map(each -> KeyText.of(each.item().array())).toList());
    for (Map.Entry<Long, List<Entry>> part :
        byPartition(index.id(), wrong, Entry::key).entrySet()) {
      for (Entry entry : part.getValue()) {
        ScrubMessage.Task correction =
            new ScrubMessage.CorrectEntry(
                entry.key(), entry.fingerprint(), expected(index, entry, item(job, entry)));
        client.onLeader(part.getKey(), correction, Report.class, job::isAbandoned);
      }
    }
    return REPAIRED;
  }

  /// See [ScrubMessage.CorrectEntry].
  static Report correct(ScrubJob job, ScrubMessage.CorrectEntry request) throws IOException {
    byte[] key = request.key().array();
    @Nullable BinaryItem after = request.value();
    job.replica()
        .scrub()
        .propose((latest, _) -> {
          byte @Nullable [] before = latest.get(key);
          if (HashSum.fingerprint(before) != request.fingerprint()) {
            return Correction.Effect.of(List.of());
          }
          return new Correction.Effect(
              PartitionStats.NONE.plus(
                  0,
                  (after == null ? 0 : 1) - (before == null ? 0 : 1),
                  (long) BinaryItem.sizeOf(after) - BinaryItem.sizeOf(StoredItems.parse(before))),
              List.of(Correction.set(key, after == null ? null : after.bytes())));
        });
    return REPAIRED;
  }
}
