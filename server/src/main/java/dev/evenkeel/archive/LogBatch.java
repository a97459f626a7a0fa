package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.RecordFormat;
import dev.evenkeel.replica.Replay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Chosen entries of a group, one behind the other: an object of the archived log. Its name says
/// which they are, so that a list of names shows whether any are missing, and who has the same
/// entries sees whether they are the same.
///
/// @param last slot, with which the name begins
/// @param micros the greatest commit time up to the last entry, µs since 1970; 0 for none
/// @param bytes of the entries, before compression
/// @param digest of the entries
record LogBatch(long last, long first, long micros, long bytes, int digest) {
  private static final int NUMBERS = 5;

  /// The same for every replica: under which ballot one has accepted an entry is its own affair.
  private static byte[] encode(Entry entry) {
    return RecordFormat.encode(
        new AcceptorRecord.Accepted(new Entry(entry.slot(), Ballot.NONE, entry.value()), 0));
  }

  /// Puts entries into the folder of their log.
  ///
  /// @param entries one behind the other; at least one
  /// @param before the greatest commit time of all before them
  static LogBatch write(Outlet archive, String folder, List<Entry> entries, long before)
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
            Math.max(before, Replay.newest(entries)),
            records.bytes(),
            (int) digest.getValue());
    records.write(archive, batch.name(folder));
    return batch;
  }

  /// Whether these are its entries.
  boolean isOf(List<Entry> entries) {
    CRC32C crc = new CRC32C();
    entries.forEach(entry -> crc.update(encode(entry)));
    return (int) crc.getValue() == digest;
  }

  String name(String folder) {
    return folder + RegionFolder.joined(last, first, micros, bytes, Integer.toUnsignedLong(digest));
  }

  /// @throws IOException when it is no such name
  static LogBatch named(String name) throws IOException {
    long[] numbers = RegionFolder.numbers(name, NUMBERS);
    return new LogBatch(numbers[0], numbers[1], numbers[2], numbers[3], (int) numbers[4]);
  }

  /// @throws IOException when the object is missing, damaged, or another's
  List<Entry> read(ObjectStore archive, String folder) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (byte[] record : Records.read(archive, name(folder))) {
      if (!(RecordFormat.decode(record) instanceof AcceptorRecord.Accepted(var entry, _))
          || entry.slot() != first + entries.size()) {
        throw new IOException("the archive's " + name(folder) + " holds something else");
      }
      entries.add(entry);
    }
    if (entries.size() != last - first + 1 || !isOf(entries)) {
      throw new IOException("the archive's " + name(folder) + " is not what its name says");
    }
    return entries;
  }
}
