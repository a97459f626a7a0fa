package dev.evenkeel.replication.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.StreamSpan.ShardStart;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Stores and reads the log positions at which a partition's streams and their shards begin and
/// end.
///
/// A shard ends at a log entry, and not at a time. Every later change has a higher slot, so a
/// closed shard cannot gain a record, whatever the clocks and leaders do.
///
/// ```
/// label ‖ 0x00 0x00                → slot (8) ‖ commit time (8) ‖ view      start of a stream
/// label ‖ 0x00 0x01                → slot (8) ‖ commit time (8)             its end
/// label ‖ 0x00 0x02 ‖ ID time (8)  → slot (8) ‖ commit time (8) ‖ parent's ID time (8)
///                                                    start of a shard
/// ```
public final class StreamBounds {
  /// Every page of changes lists its shards, so their number needs a limit.
  public static final int SHARDS_MAX = 1_000;

  /// Commit times can be wrong, so a day's worth of shards stays whatever their age.
  private static final int SHARDS_KEPT = 7;

  private static final int START = 0;
  private static final int END = 1;

  private StreamBounds() {}

  /// Adds the mutations that switch from one stream to another. Null means no stream.
  ///
  /// @param hasShardStarts false for a capture, which has no shards
  static void change(
      long group,
      @Nullable StreamSettings from,
      @Nullable StreamSettings to,
      boolean hasShardStarts,
      List<Command.Mutation> mutations) {
    if (from != null && (to == null || !to.label().equals(from.label()))) {
      byte[] key = StoredKeys.streamBound(group, from.label(), true);
      mutations.add(new Command.Mutation.Stamp(key, new byte[0]));
    }
    if (to != null && (from == null || !to.label().equals(from.label()))) {
      byte[] key = StoredKeys.streamBound(group, to.label(), false);
      mutations.add(new Command.Mutation.Stamp(key, to.view().name().getBytes(UTF_8)));
      if (hasShardStarts) {
        mutations.add(startShard(group, to.label(), ShardStart.FIRST, ShardStart.FIRST));
      }
    }
  }

  private static Command.Mutation startShard(
      long group, String label, long millis, long parentMillis) {
    return new Command.Mutation.Stamp(
        StoredKeys.shardStart(group, label, millis),
        ByteBuffer.allocate(Long.BYTES).putLong(parentMillis).array());
  }

  /// See [Request.CloseShard]. Blocks on disk I/O.
  static Verdict closeShard(
      Request.CloseShard request, ItemStore store, SpeculativeState newest, long micros)
      throws IOException {
    // The store does not show an entry in flight. Closing the same shard again would give it a
    // second child, or move its end.
    for (Proposal proposal : newest.inSlotOrder()) {
      if (proposal.command.mutations().stream().anyMatch(StreamBounds::isBound)) {
        return new Verdict.Respond(new WriteOutcome.ConditionFailed(null), proposal);
      }
    }
    @Nullable StreamSpan span = enabled(request.group(), store);
    if (span == null || !span.settings().label().equals(request.label())) {
      return new Verdict.Respond(new WriteOutcome.ConditionFailed(null), null);
    }
    long open = span.lastShard().millis();
    if (open > request.millis()) {
      return new Verdict.Respond(Verdict.CHANGED, null);
    }
    if (span.shards().size() >= SHARDS_MAX) {
      return new Verdict.Respond(
          new WriteOutcome.Rejected(
              ApiException.of(
                  ApiException.Kind.LIMIT_EXCEEDED,
                  "A partition can have at most " + SHARDS_MAX + " shards in a stream")),
          null);
    }
    long millis = Math.max(TimeUnit.MICROSECONDS.toMillis(micros), request.millis() + 1);
    List<Command.Mutation> mutations = new ArrayList<>();
    for (ShardStart shard : expiredEmpty(request.group(), span, store, millis)) {
      mutations.add(
          new Command.Mutation.Delete(
              StoredKeys.shardStart(request.group(), request.label(), shard.millis())));
    }
    mutations.add(startShard(request.group(), request.label(), millis, open));
    return WriteEvaluator.changed(micros, PartitionStats.NONE, mutations);
  }

  /// Returns the oldest shards that ended a day ago and have no records. A shard is usually deleted
  /// with a later record, but a stream that is read and never written has none.
  private static List<ShardStart> expiredEmpty(
      long group, StreamSpan span, ItemStore store, long nowMillis) throws IOException {
    List<ChangeRecord> oldest =
        ChangeRecords.after(store, group, ChangePosition.endOf(span.start().slot()), 1, 1);
    long firstSlot = oldest.isEmpty() ? Long.MAX_VALUE : oldest.getFirst().position().slot();
    List<ShardStart> shards = span.shards();
    int count = 0;
    while (count < shards.size() - SHARDS_KEPT
        && shards.get(count + 1).slot() < firstSlot
        && shards.get(count + 1).millis() < nowMillis - TableStreams.RETENTION.toMillis()) {
      count++;
    }
    // A reader would take a missing parent of the second shard for one whose start was never
    // stored.
    return count == 0 || shards.get(count).parentMillis() == ShardStart.FIRST
        ? List.of()
        : shards.subList(0, count);
  }

  private static boolean isBound(Command.Mutation mutation) {
    return mutation instanceof Command.Mutation.Stamp(var key, _)
        && StoredKeys.isOf(StoredKeys.Kind.STREAM, key);
  }

  /// Adds the mutations that delete the streams and shards that ended at or before a position.
  static void trim(
      long group, ItemStore store, ChangePosition upTo, List<Command.Mutation> mutations)
      throws IOException {
    for (StreamSpan span : all(group, store)) {
      String label = span.settings().label();
      boolean isGone = span.end() != null && span.end().slot() <= upTo.slot();
      List<ShardStart> shards = span.shards();
      for (int i = 0; i < shards.size(); i++) {
        if (isGone || (i + 1 < shards.size() && shards.get(i + 1).slot() <= upTo.slot())) {
          mutations.add(
              new Command.Mutation.Delete(
                  StoredKeys.shardStart(group, label, shards.get(i).millis())));
        }
      }
      if (isGone) {
        mutations.add(new Command.Mutation.Delete(StoredKeys.streamBound(group, label, false)));
        mutations.add(new Command.Mutation.Delete(StoredKeys.streamBound(group, label, true)));
      }
    }
  }

  /// Returns the public stream that has not ended in the partition, or null. Blocks on disk I/O.
  public static @Nullable StreamSpan enabled(long group, ItemStore store) throws IOException {
    return all(group, store).stream()
        .filter(span -> span.end() == null && !span.settings().isHidden())
        .findFirst()
        .orElse(null);
  }

  /// Returns all streams of the partition, ordered by label. Blocks on disk I/O.
  public static List<StreamSpan> all(long group, ItemStore store) throws IOException {
    List<StreamSpan> spans = new ArrayList<>();
    Map<String, List<ShardStart>> shards = new HashMap<>();
    StoredKeys.Range range = StoredKeys.all(group, StoredKeys.Kind.STREAM);
    try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        int labelAt = range.from().length;
        int labelEnd = labelAt;
        while (key[labelEnd] != 0) {
          labelEnd++;
        }
        String label = new String(key, labelAt, labelEnd - labelAt, UTF_8);
        ByteBuffer value = ByteBuffer.wrap(cursor.value());
        StreamSpan.Bound bound = new StreamSpan.Bound(value.getLong(), value.getLong());
        switch (key[labelEnd + 1]) {
          case START -> {
            StreamSettings.View view = StreamSettings.View.valueOf(UTF_8.decode(value).toString());
            spans.add(new StreamSpan(new StreamSettings(label, view), bound, null));
          }
          // A stream's end key sorts directly after its start key.
          case END -> spans.add(spans.removeLast().ended(bound));
          default -> {
            long millis = ByteBuffer.wrap(key).getLong(labelEnd + 2);
            shards
                .computeIfAbsent(label, _ -> new ArrayList<>())
                .add(new ShardStart(bound.slot(), millis, value.getLong()));
          }
        }
      }
    }
    spans.replaceAll(
        span -> span.withShards(shards.getOrDefault(span.settings().label(), List.of())));
    return spans;
  }
}
