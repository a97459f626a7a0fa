package dev.evenkeel.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Tracks the time up to which each group's log is archived, which an idle group's entries cannot
/// show. Each node periodically writes one small object for the groups it leads. Thread-safe.
final class Progress {
  private static final System.Logger LOGGER = System.getLogger(Progress.class.getName());
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  private final Map<Long, Mark> marks = new ConcurrentSkipListMap<>();

  /// Whether the watermarks from this node's previous run have been loaded. Accessed only by the
  /// writer.
  private boolean isResumed;

  /// States that all commits up to `micros` are in the archived log up to `slot`.
  ///
  /// @param micros µs since the epoch
  record Mark(long micros, long slot) {
    static final Mark NONE = new Mark(0, 0);
  }

  void add(long group, Mark mark) {
    marks.merge(group, mark, (one, other) -> one.micros > other.micros ? one : other);
  }

  Mark of(long group) {
    return marks.getOrDefault(group, Mark.NONE);
  }

  void forget(LongPredicate groups) {
    marks.keySet().removeIf(groups::test);
  }

  /// Writes the watermarks to the object of the given node number.
  void write(RegionArchive archive, int node) throws IOException {
    String name = archive.folder().progress() + node;
    if (!isResumed) {
      resume(archive, name);
    }
    Records records = new Records();
    for (Map.Entry<Long, Mark> each : marks.entrySet()) {
      Mark mark = each.getValue();
      records.add(
          ByteBuffer.allocate(RECORD_BYTES)
              .putLong(each.getKey())
              .putLong(mark.micros)
              .putLong(mark.slot)
              .array());
    }
    records.write(new Outlet(archive.objects(), Packing.GZIP), name);
  }

  private void resume(RegionArchive archive, String name) throws IOException {
    take(name, archive.objects().get(name));
    isResumed = true;
  }

  /// Reads and merges the watermarks of all nodes.
  void read(RegionArchive archive) throws IOException {
    for (String name : Listing.names(archive.objects(), archive.folder().progress(), "")) {
      take(name, archive.objects().get(name));
    }
  }

  /// Merges one watermark object. A corrupt object is ignored, which shrinks the recovery window
  /// until it is rewritten.
  private void take(String name, byte @Nullable [] content) {
    if (content == null) {
      return;
    }
    try {
      for (byte[] record : Records.parse(name, content)) {
        ByteBuffer in = ByteBuffer.wrap(record);
        add(in.getLong(), new Mark(in.getLong(), in.getLong()));
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, e.getMessage());
    }
  }
}
