package dev.evenkeel.service.archive;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// One object of the archived log, holding consecutive chosen entries of a group. The object name
/// includes the slot range and a digest, so a listing is enough to detect missing entries or to
/// compare them with a replica's.
///
/// @param last the last slot, which comes first in the name
/// @param micros the highest commit time up to the last entry, in µs since the epoch; 0 if there is
///   none
/// @param bytes uncompressed size of the entries
/// @param digest checksum of the entries
record LogBatch(long last, long first, long micros, long bytes, int digest) {
  private static final int NAME_FIELDS = 5;

  /// Encodes an entry without its ballot, which may differ between replicas.
  private static byte[] encode(Entry entry) {
    return RecordFormat.encode(
        new AcceptorRecord.Accepted(new Entry(entry.slot(), Ballot.NONE, entry.value()), 0));
  }

  /// Writes entries as one batch to their log's directory.
  ///
  /// @param entries one or more consecutive entries
  /// @param before the highest commit time of all earlier entries
  static LogBatch write(ObjectSink archive, String directory, List<Entry> entries, long before)
      throws IOException {
    Records records = new Records();
    CRC32C digest = new CRC32C();
    for (Entry entry : entries) {
      byte[] encoded = encode(entry);
      digest.update(encoded);
      records.add(encoded);
    }
    LogBatch batch =
        new LogBatch(
            entries.getLast().slot(),
            entries.getFirst().slot(),
            Math.max(before, Replay.latestCommitMicros(entries)),
            records.bytes(),
            (int) digest.getValue());
    records.write(archive, batch.name(directory));
    return batch;
  }

  /// Whether the given entries match this batch's digest.
  boolean matches(List<Entry> entries) {
    CRC32C crc = new CRC32C();
    entries.forEach(entry -> crc.update(encode(entry)));
    return (int) crc.getValue() == digest;
  }

  String name(String directory) {
    return directory
        + ArchiveLayout.joined(last, first, micros, bytes, Integer.toUnsignedLong(digest));
  }

  /// Parses an object name.
  ///
  /// @throws IOException if the name is malformed
  static LogBatch parse(String name) throws IOException {
    long[] numbers = ArchiveLayout.numbers(name, NAME_FIELDS);
    return new LogBatch(numbers[0], numbers[1], numbers[2], numbers[3], (int) numbers[4]);
  }

  /// Reads the batch's entries.
  ///
  /// @throws IOException if the object is missing, corrupt or does not match its name
  List<Entry> read(ObjectStore archive, String directory) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (byte[] record : Records.read(archive, name(directory))) {
      if (!(RecordFormat.decode(record) instanceof AcceptorRecord.Accepted(var entry, _))
          || entry.slot() != first + entries.size()) {
        throw new IOException("archive object " + name(directory) + " contains unexpected records");
      }
      entries.add(entry);
    }
    if (entries.size() != last - first + 1 || !matches(entries)) {
      throw new IOException("archive object " + name(directory) + " does not match its name");
    }
    return entries;
  }
}
