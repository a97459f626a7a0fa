package dev.evenkeel.control.trigger;

import dev.evenkeel.data.stream.Position;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/// The records that a worker has read from its shard but not completed. One thread adds records,
/// and any thread may ask for the progress.
final class Round {
  private final Queue<Event> events = new ConcurrentLinkedQueue<>();
  private int count;
  private long bytes;

  /// The position before the first event.
  private volatile Position start;

  /// The position after all records that were read, including filtered ones.
  private volatile Position end;

  /// @param position where a successor must continue
  /// @param pendingMillis the commit time of the next record, or 0 if none has been read
  record Progress(Position position, long pendingMillis) {}

  Round(Position start) {
    this.start = start;
    this.end = start;
  }

  void add(Event event) {
    events.add(event);
    count++;
    bytes += event.bytes;
    end = new Position.After(event.sequenceNumber);
  }

  /// Moves the end past records that need no delivery.
  void advance(Position after) {
    if (count == 0) {
      start = after;
    }
    end = after;
  }

  int count() {
    return count;
  }

  long bytes() {
    return bytes;
  }

  Position end() {
    return end;
  }

  /// Divides the records among lanes that may be delivered at the same time. Omits empty lanes.
  Collection<List<Event>> lanes(int lanesMax) {
    return events.stream()
        .collect(
            Collectors.groupingBy(
                event -> Math.floorMod((event.keyHash * 0x9E3779B1) >>> Short.SIZE, lanesMax),
                TreeMap::new,
                Collectors.toList()))
        .values();
  }

  Progress progress() {
    // The end is read first, so that it covers no record that the loop misses.
    Position afterAll = end;
    Position position = start;
    for (Event event : events) {
      if (!event.isDone) {
        return new Progress(position, event.commitMillis);
      }
      position = new Position.After(event.sequenceNumber);
    }
    return new Progress(afterAll, 0);
  }
}
