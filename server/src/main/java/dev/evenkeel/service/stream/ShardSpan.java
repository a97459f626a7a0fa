package dev.evenkeel.service.stream;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.StreamSpan.ShardStart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a partition's log that is one shard: the changes between two slots.
///
/// @param end [#OPEN] while the shard is open
/// @param partition see [SequenceNumber#partition]
record ShardSpan(
    String id, @Nullable String parent, long group, long start, long end, long partition) {
  static final long OPEN = Long.MAX_VALUE;

  /// Returns a stream's shards in a page's partition, oldest first. A shard that has rolled over
  /// expires with the first record after it, so it outlasts its end by the retention period.
  static List<ShardSpan> all(TableStream stream, long group, ChangesPage page) {
    @Nullable StreamSpan span = stream.span(page);
    if (span == null) {
      return List.of();
    }
    List<ShardStart> starts = new ArrayList<>(span.shards());
    boolean startsLocal =
        starts.isEmpty()
            || (starts.getFirst().millis() != ShardStart.FIRST
                && starts.getFirst().parentMillis() == ShardStart.FIRST);
    if (startsLocal) {
      // The first shard is from before shard starts were stored. Otherwise its start has been
      // trimmed, and the loop skips it.
      starts.addFirst(new ShardStart(span.start().slot(), ShardStart.FIRST, ShardStart.FIRST));
    }
    List<ShardSpan> shards = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      ShardStart start = starts.get(i);
      boolean isLast = i + 1 == starts.size();
      long end = isLast ? end(span) : starts.get(i + 1).slot();
      boolean isImplied = i == 0 && startsLocal;
      boolean isExpired = !isLast && page.trimmed().slot() >= end;
      if (!isExpired) {
        shards.add(
            new ShardSpan(
                stream.shardId(group, start.millis()),
                parent(stream, group, start),
                group,
                start.slot(),
                end,
                isImplied ? SequenceNumber.LOCAL : Integer.toUnsignedLong(stream.number(group))));
      }
    }
    return shards;
  }

  /// Returns all of a partition's shards as one, under the ID of the first.
  static ShardSpan whole(TableStream stream, long group, StreamSpan span) {
    return new ShardSpan(
        stream.shardId(group), null, group, span.start().slot(), end(span), SequenceNumber.LOCAL);
  }

  private static long end(StreamSpan span) {
    return span.end() == null ? OPEN : span.end().slot();
  }

  private static @Nullable String parent(TableStream stream, long group, ShardStart start) {
    @Nullable Long parent =
        start.millis() == ShardStart.FIRST ? stream.parent(group) : Long.valueOf(group);
    return parent == null ? null : stream.shardId(parent, start.parentMillis());
  }

  boolean isClosed() {
    return end != OPEN;
  }

  boolean contains(ChangePosition position) {
    return position.slot() > start && position.slot() < end;
  }

  /// Returns the position after which the shard's remaining records begin.
  ChangePosition horizon(ChangesPage page) {
    return ChangePosition.endOf(start).max(page.trimmed());
  }

  /// Returns the `StartingSequenceNumber`.
  String firstNumber(ChangesPage advertised) {
    return numberBefore(horizon(advertised).next().min(new ChangePosition(end, 0)));
  }

  /// Returns the sequence number of the record at a position.
  String numberAt(ChangePosition position) {
    return new SequenceNumber(position, false, partition).text();
  }

  /// Returns a sequence number that is below that of a record at the position, if the format has
  /// one.
  String numberBefore(ChangePosition position) {
    return new SequenceNumber(position, true, partition).text();
  }

  /// Whether the number is one that this shard has returned, or could have.
  ///
  /// @param applied the partition's applied slot
  boolean has(SequenceNumber number, long applied) {
    ChangePosition position = number.position();
    return number.partition() == partition
        && position.slot() > start
        && position.compareTo(new ChangePosition(end, 0)) <= 0
        // An empty shard starts at a slot that has not been applied yet.
        && (position.slot() <= applied || position.equals(new ChangePosition(start + 1, 0)));
  }
}
