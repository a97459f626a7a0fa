package dev.evenkeel.service.archive;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One object of a node's [Journal]: log batches of many groups, and optionally the node's
/// watermarks.
///
/// @param micros about when it was written; increases with each object of the node
/// @param bytes the uncompressed size of its batches
record JournalObject(int node, long micros, long bytes, boolean hasWatermarks) {
  private static final int FIELDS = 3;

  /// A batch and the group that it belongs to.
  record Part(long group, EncodedBatch batch) {
    private static final int KEY_BYTES = (1 + LogBatch.FIELDS) * Long.BYTES;

    /// Returns the group and the batch's header. Keys sort by group and last slot.
    static byte[] key(long group, LogBatch batch) {
      ByteBuffer key = ByteBuffer.allocate(KEY_BYTES).putLong(group);
      key.asLongBuffer().put(batch.numbers());
      return key.array();
    }

    static LogBatch header(byte[] key) {
      long[] numbers = new long[LogBatch.FIELDS];
      ByteBuffer.wrap(key).position(Long.BYTES).asLongBuffer().get(numbers);
      return Objects.requireNonNull(LogBatch.of(numbers));
    }

    byte[] key() {
      return key(group, batch.header());
    }

    /// Returns the entries, each with its length.
    byte[] value() {
      WireWriter out =
          new WireWriter((int) batch.header().bytes() + Integer.BYTES * batch.records().size());
      batch.records().forEach(out::bytes);
      return out.finish();
    }

    static Part of(byte[] key, byte[] value) throws IOException {
      List<byte[]> records = new ArrayList<>();
      for (WireReader in = new WireReader(value); in.hasMore(); ) {
        records.add(in.bytes());
      }
      return new Part(ByteBuffer.wrap(key).getLong(), new EncodedBatch(header(key), records));
    }
  }

  /// @param pairs the key and then the value of each [Part]
  @SuppressWarnings("ArrayRecordComponent")
  record Content(byte[] watermarks, List<byte[]> pairs) {}

  /// Lists the journals under a directory, by node and oldest first.
  static List<JournalObject> list(RegionArchive archive, String directory) throws IOException {
    return parse(archive.layout(), Listing.names(archive.objects(), directory));
  }

  /// Returns the journal objects among some names, which may include foreign files.
  static List<JournalObject> parse(ArchiveLayout layout, List<String> names) {
    List<JournalObject> all = new ArrayList<>();
    for (String name : names) {
      long[] numbers =
          ArchiveLayout.numbers(
              "", name.substring(layout.journals().length()).replaceFirst("/", "-"));
      if (numbers.length == 1 + FIELDS) {
        all.add(new JournalObject((int) numbers[0], numbers[1], numbers[2], numbers[3] != 0));
      }
    }
    return all;
  }

  /// Divides a listing into the journals of the nodes.
  static Collection<List<JournalObject>> byNode(List<JournalObject> objects) {
    return objects.stream()
        .collect(Collectors.groupingBy(JournalObject::node, TreeMap::new, Collectors.toList()))
        .values();
  }

  String name(ArchiveLayout layout) {
    return layout.journal(node) + ArchiveLayout.joined(micros, bytes, hasWatermarks ? 1 : 0);
  }

  void write(RegionArchive archive, byte[] watermarks, List<Part> parts) throws IOException {
    Records records = new Records();
    records.add(watermarks);
    for (Part part : parts) {
      records.add(part.key());
      records.add(part.value());
    }
    records.write(archive.objects(), name(archive.layout()));
  }

  /// Returns null if the object is corrupt, or missing because it has been compacted or lost.
  @Nullable Content read(RegionArchive archive) throws IOException {
    try {
      List<byte[]> records = Records.read(archive.objects(), name(archive.layout()));
      return new Content(records.getFirst(), records.subList(1, records.size()));
    } catch (DamagedObjectException _) {
      return null;
    }
  }

  /// Like [#read], but also returns null if the object's key is missing, as a retired one is.
  @Nullable Content readIfKeyIsKnown(RegionArchive archive) throws IOException {
    try {
      return read(archive);
    } catch (MissingKeyException _) {
      return null;
    }
  }
}
