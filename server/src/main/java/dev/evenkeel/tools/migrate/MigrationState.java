package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.stream.Checkpoints;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The progress of one direction of a migration. Changes become durable when [Pipeline] saves a
/// snapshot. Thread-safe.
final class MigrationState implements Checkpoints {
  private static final int FORMAT = 1;

  enum Phase {
    RUNNING,
    /// A cutover is changing the tables' tags; see [Migration#resume].
    SWITCHING,
    COMPLETE,
    /// The reverse direction has ended without a cutover.
    FINISHED
  }

  /// The tables and the stream that the state is valid for.
  ///
  /// @param streamView the view type of the stream that the source had before; empty if none
  record Binding(String sourceId, String targetId, String streamArn, String streamView) {}

  final Binding binding;

  /// The position of each scan segment; see [ItemReader#scan].
  final List<AttributeValue> segments = new CopyOnWriteArrayList<>();

  final AtomicLong copiedItems = new AtomicLong();
  volatile Phase phase = Phase.RUNNING;

  /// The spool offset of the first change that the target has not acknowledged.
  volatile long applied;

  /// The last time at which a write to the target may have had an unknown outcome, in epoch
  /// milliseconds.
  volatile long unknownWriteMillis;

  /// Guards the positions and the spool's end, which must be saved together.
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<String, Position> shards = new ConcurrentHashMap<>();
  private volatile long spooled;

  /// The iterator at the position of each shard that has one. It may have expired.
  final Map<String, String> iterators = new ConcurrentHashMap<>();

  /// @param segments 0 if the tables are already equal
  MigrationState(Binding binding, int segments) {
    this.binding = binding;
    this.segments.addAll(Collections.nCopies(segments, ItemReader.START));
  }

  /// Whether a cutover has begun this direction.
  boolean isReverse() {
    return segments.isEmpty();
  }

  boolean isCopied() {
    return segments.stream().allMatch(ItemReader.END::equals);
  }

  /// Returns the spool offset up to which the shards' positions account for changes.
  long spooled() {
    return spooled;
  }

  /// Appends a page of a shard to the spool, and advances the shard's position.
  void spool(Spool spool, List<Change> changes, String shardId, ShardReader<?> reader)
      throws IOException {
    lock.lock();
    try {
      if (!changes.isEmpty()) {
        spool.append(changes);
        spooled = spool.end();
      }
      shards.put(shardId, reader.position());
      iterators.compute(shardId, (_, _) -> reader.iterator());
    } finally {
      lock.unlock();
    }
  }

  @Override
  public @Nullable Position get(String shardId) {
    return shards.get(shardId);
  }

  @Override
  public void putIfAbsent(String shardId, Position position) {
    shards.putIfAbsent(shardId, position);
  }

  @Override
  public void finish(String shardId) {
    shards.put(shardId, new Position.Finished());
  }

  MigrationState snapshot() {
    MigrationState copy = new MigrationState(binding, 0);
    lock.lock();
    try {
      copy.applied = applied;
      copy.spooled = spooled;
      copy.shards.putAll(shards);
      copy.iterators.putAll(iterators);
    } finally {
      lock.unlock();
    }
    copy.segments.addAll(segments);
    copy.copiedItems.set(copiedItems.get());
    copy.phase = phase;
    copy.unknownWriteMillis = unknownWriteMillis;
    return copy;
  }

  AttributeValue toJson() {
    Map<String, AttributeValue> positions = new TreeMap<>();
    shards.forEach((id, position) -> positions.put(id, new AttributeValue.S(position.encode())));
    Map<String, AttributeValue> open = new TreeMap<>();
    iterators.forEach((id, iterator) -> open.put(id, new AttributeValue.S(iterator)));
    return object(
        "format",
        FORMAT,
        "phase",
        phase.name(),
        "sourceId",
        binding.sourceId,
        "targetId",
        binding.targetId,
        "streamArn",
        binding.streamArn,
        "streamView",
        binding.streamView,
        "segments",
        segments,
        "copiedItems",
        copiedItems.get(),
        "spooled",
        spooled,
        "applied",
        applied,
        "unknownWriteMillis",
        unknownWriteMillis,
        "shards",
        AttributeValue.M.of(positions),
        "iterators",
        AttributeValue.M.of(open));
  }

  /// @throws IllegalArgumentException if [#toJson] cannot have returned the value
  static MigrationState fromJson(AttributeValue json) {
    try {
      Fields fields = new Fields("", Responses.members(json));
      if (fields.number("format") != FORMAT) {
        throw new IllegalArgumentException("another version of Evenkeel wrote it");
      }
      Binding binding =
          new Binding(
              fields.text("sourceId"),
              fields.text("targetId"),
              fields.text("streamArn"),
              fields.text("streamView"));
      MigrationState state = new MigrationState(binding, 0);
      state.phase = Phase.valueOf(fields.text("phase"));
      state.segments.addAll(Responses.elements(fields.members().get("segments")));
      state.copiedItems.set(fields.number("copiedItems"));
      state.spooled = fields.number("spooled");
      state.applied = fields.number("applied");
      state.unknownWriteMillis = fields.number("unknownWriteMillis");
      fields
          .object("shards")
          .members()
          .forEach((id, text) -> state.shards.put(id, Position.decode(Responses.text(text))));
      Responses.members(fields.members().get("iterators"))
          .forEach((id, text) -> state.iterators.put(id, Responses.text(text)));
      return state;
    } catch (ClientException e) {
      throw new IllegalArgumentException("a member is missing or has the wrong type", e);
    }
  }
}
