package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Tracks the time up to which each group's log is archived, which an idle group's entries cannot
/// show. Each node publishes them for the groups it leads, in its [Journal]. Thread-safe.
final class ArchiveWatermarks {
  private static final System.Logger LOGGER = System.getLogger(ArchiveWatermarks.class.getName());
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  private final Map<Long, Watermark> marks = new ConcurrentSkipListMap<>();

  /// States that all commits up to `micros` are in the archived log up to `slot`.
  ///
  /// @param micros µs since the epoch
  record Watermark(long micros, long slot) {
    static final Watermark NONE = new Watermark(0, 0);
  }

  /// The higher slot wins, because a clock that was ahead leaves higher times behind.
  void add(long group, Watermark mark) {
    marks.merge(
        group,
        mark,
        (one, other) ->
            (one.slot == other.slot ? one.micros > other.micros : one.slot > other.slot)
                ? one
                : other);
  }

  Watermark of(long group) {
    return marks.getOrDefault(group, Watermark.NONE);
  }

  long newestMicros() {
    return marks.values().stream().mapToLong(Watermark::micros).max().orElse(0);
  }

  Set<Long> groups() {
    return Collections.unmodifiableSet(marks.keySet());
  }

  void forget(Set<Long> groups) {
    groups.forEach(marks::remove);
  }

  void addAll(ArchiveWatermarks others) {
    others.marks.forEach(this::add);
  }

  byte[] encode() {
    List<Map.Entry<Long, Watermark>> all = List.copyOf(marks.entrySet());
    ByteBuffer out = ByteBuffer.allocate(RECORD_BYTES * all.size());
    all.forEach(each ->
        out.putLong(each.getKey()).putLong(each.getValue().micros).putLong(each.getValue().slot));
    return out.array();
  }

  /// Adds the output of [#encode].
  void merge(byte[] encoded) {
    for (ByteBuffer in = ByteBuffer.wrap(encoded); in.hasRemaining(); ) {
      add(in.getLong(), new Watermark(in.getLong(), in.getLong()));
    }
  }

  /// Adds the watermarks in all nodes' objects of cluster version 2.
  ///
  /// @return whether all those objects were intact
  boolean read(RegionArchive archive) throws IOException {
    String directory = archive.layout().watermarks();
    boolean isIntact = true;
    for (String name : Listing.names(archive.objects(), directory)) {
      if (name.substring(directory.length()).matches("[0-9]+")) {
        isIntact &= merge(archive, name);
      }
    }
    return isIntact;
  }

  /// Adds the watermarks of each node's latest intact journal object.
  void read(RegionArchive archive, List<JournalObject> journals) throws IOException {
    Set<Integer> nodes = new HashSet<>();
    for (JournalObject object : journals.reversed()) {
      JournalObject.@Nullable Content content =
          object.hasWatermarks() && !nodes.contains(object.node()) ? object.read(archive) : null;
      if (content != null) {
        merge(content.watermarks());
        nodes.add(object.node());
      }
    }
  }

  /// Searches one node's journal for a group's latest watermark that names no later slot.
  static Watermark lastUpTo(
      RegionArchive archive, List<JournalObject> journal, long group, long slot)
      throws IOException {
    List<JournalObject> remaining =
        new ArrayList<>(journal.stream().filter(JournalObject::hasWatermarks).toList());
    Watermark found = Watermark.NONE;
    while (!remaining.isEmpty()) {
      int middle = remaining.size() / 2;
      JournalObject.@Nullable Content content = remaining.remove(middle).readIfKeyIsKnown(archive);
      if (content != null) {
        ArchiveWatermarks marks = new ArchiveWatermarks();
        marks.merge(content.watermarks());
        boolean isEarly = marks.of(group).slot() <= slot;
        found = isEarly && marks.of(group).slot() >= found.slot ? marks.of(group) : found;
        remaining.subList(isEarly ? 0 : middle, isEarly ? middle : remaining.size()).clear();
      }
    }
    return found;
  }

  /// Adds the watermarks of an object, and returns false if it is corrupt.
  private boolean merge(RegionArchive archive, String name) throws IOException {
    try {
      byte @Nullable [] content = archive.objects().get(name);
      if (content != null) {
        Records.parse(name, content).forEach(this::merge);
      }
      return true;
    } catch (DamagedObjectException e) {
      LOGGER.log(System.Logger.Level.WARNING, e.getMessage());
      return false;
    }
  }
}
