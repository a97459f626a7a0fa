package dev.evenkeel.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Up to when the log of each group is archived: a quiet one has no entries that could tell. Each
/// node writes one small object about the groups that it leads, again and again. Any thread.
final class Progress {
  private static final System.Logger LOGGER = System.getLogger(Progress.class.getName());
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  private final Map<Long, Mark> marks = new ConcurrentSkipListMap<>();

  /// Whether what a former life of this node has written was taken in. Of whoever writes.
  private boolean isResumed;

  /// All that was committed up to a time lies in the log up to a slot, which is archived.
  ///
  /// @param micros µs since 1970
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

  /// @param node its number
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

  /// Takes in what all nodes say.
  void read(RegionArchive archive) throws IOException {
    for (String name : Listing.names(archive.objects(), archive.folder().progress(), "")) {
      take(name, archive.objects().get(name));
    }
  }

  /// One that is damaged says nothing: then less can be restored, until it is written again.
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
