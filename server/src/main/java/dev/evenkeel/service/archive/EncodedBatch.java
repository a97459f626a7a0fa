package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A [LogBatch] with its encoded entries.
record EncodedBatch(LogBatch header, List<byte[]> records) {
  /// Target size of a batch before compression. The entry that exceeds it is the last in the batch.
  static final int BYTES_TARGET = 4 << 20;

  /// @param entries one or more consecutive entries
  /// @param micros the highest commit time of all earlier entries
  /// @param before the chain before the first entry
  static EncodedBatch of(List<Entry> entries, long micros, HashChain before) {
    List<byte[]> records = encode(entries);
    return of(
        records,
        entries.getFirst().slot(),
        Math.max(micros, Replay.latestCommitMicros(entries)),
        before,
        before.plus(records));
  }

  private static EncodedBatch of(
      List<byte[]> records,
      long first,
      long micros,
      @Nullable HashChain before,
      @Nullable HashChain after) {
    long bytes = records.stream().mapToLong(record -> record.length).sum();
    return new EncodedBatch(
        new LogBatch(
            first + records.size() - 1, first, micros, bytes, digest(records), before, after),
        records);
  }

  /// Joins batches of which each [#isFollowedBy] the next.
  static EncodedBatch joined(List<EncodedBatch> batches) {
    LogBatch first = batches.getFirst().header;
    LogBatch last = batches.getLast().header;
    return of(
        batches.stream().flatMap(batch -> batch.records.stream()).toList(),
        first.first(),
        last.micros(),
        first.before(),
        last.after());
  }

  boolean isFollowedBy(EncodedBatch next) {
    return next.header.first() == header.last() + 1
        && Objects.equals(next.header.before(), header.after());
  }

  static List<byte[]> encode(List<Entry> entries) {
    return entries.stream().map(ArchivedLog::encode).toList();
  }

  static int digest(List<byte[]> records) {
    CRC32C crc = new CRC32C();
    records.forEach(crc::update);
    return (int) crc.getValue();
  }

  /// Writes the batch as an object of its own.
  void write(ObjectStore archive, String directory) throws IOException {
    Records object = new Records();
    records.forEach(object::add);
    object.write(archive, header.name(directory));
  }

  /// @throws DamagedObjectException if the object's records do not match its name
  static EncodedBatch checked(String name, List<byte[]> records, LogBatch header)
      throws IOException {
    EncodedBatch batch = new EncodedBatch(header, records);
    if (records.size() != header.last() - header.first() + 1
        || digest(records) != header.digest()
        || !Objects.equals(batch.chainAt(header.last()), header.after())) {
      throw new DamagedObjectException("archive object " + name + " does not match its name");
    }
    return batch;
  }

  /// Returns the chain at one of the batch's slots, or at the slot before them.
  @Nullable HashChain chainAt(long slot) {
    @Nullable HashChain before = header.before();
    return before == null
        ? null
        : before.plus(records.subList(0, (int) (slot + 1 - header.first())));
  }

  List<Entry> entries() throws IOException {
    return entries(0, records.size());
  }

  /// Decodes the records from one index up to, but not including, another.
  List<Entry> entries(int from, int to) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (byte[] record : records.subList(from, to)) {
      if (!(RecordFormat.decode(record) instanceof AcceptorRecord.Accepted(var entry, _))
          || entry.slot() != header.first() + from + entries.size()) {
        throw new DamagedObjectException(
            "archived batch " + header.name("") + " contains unexpected records");
      }
      entries.add(entry);
    }
    return entries;
  }
}
