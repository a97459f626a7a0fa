package dev.evenkeel.service.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Tracks the time up to which each group's log is archived, which an idle group's entries cannot
/// show. Each node periodically writes one small object for the groups it leads. Thread-safe.
final class ArchiveWatermarks {
  private static final System.Logger LOGGER = System.getLogger(ArchiveWatermarks.class.getName());
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  private final Map<Long, Watermark> marks = new ConcurrentSkipListMap<>();

  /// Whether the watermarks from this node's previous run have been loaded. Accessed only by the
  /// writer.
  private boolean isResumed;

  /// States that all commits up to `micros` are in the archived log up to `slot`.
  ///
  /// @param micros µs since the epoch
  record Watermark(long micros, long slot) {
    static final Watermark NONE = new Watermark(0, 0);
  }

  void add(long group, Watermark mark) {
    marks.merge(group, mark, (one, other) -> one.micros > other.micros ? one : other);
  }

  Watermark of(long group) {
    return marks.getOrDefault(group, Watermark.NONE);
  }

  void forget(LongPredicate groups) {
    marks.keySet().removeIf(groups::test);
  }

  /// Writes the watermarks to the object of the given node number.
  void write(RegionArchive archive, int node) throws IOException {
    String name = archive.layout().watermarks() + node;
    if (!isResumed) {
      resume(archive, name);
    }
    Records records = new Records();
    for (Map.Entry<Long, Watermark> each : marks.entrySet()) {
      Watermark mark = each.getValue();
      records.add(
          ByteBuffer.allocate(RECORD_BYTES)
              .putLong(each.getKey())
              .putLong(mark.micros)
              .putLong(mark.slot)
              .array());
    }
    records.write(new ObjectSink(archive.objects(), ObjectCodec.GZIP), name);
  }

  private void resume(RegionArchive archive, String name) throws IOException {
    merge(name, archive.objects().get(name));
    isResumed = true;
  }

  /// Reads and merges the watermarks of all nodes.
  void read(RegionArchive archive) throws IOException {
    for (String name : Listing.names(archive.objects(), archive.layout().watermarks(), "")) {
      merge(name, archive.objects().get(name));
    }
  }

  /// Merges one watermark object. A corrupt object is ignored, which shrinks the recovery window
  /// until it is rewritten.
  private void merge(String name, byte @Nullable [] content) {
    if (content == null) {
      return;
    }
    try {
      for (byte[] record : Records.parse(name, content)) {
        ByteBuffer in = ByteBuffer.wrap(record);
        add(in.getLong(), new Watermark(in.getLong(), in.getLong()));
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, e.getMessage());
    }
  }
}
