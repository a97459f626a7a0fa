package dev.evenkeel.data.stream;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.stream.StreamSource.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Follows the lineage of a stream's shards. Methods block. [#open] is thread-safe; the other
/// methods must be called by one thread at a time.
///
/// A new consumer first calls one of the `begin` methods, and repeats it until it has returned.
/// From then on, it calls [#readable] regularly and opens the shards that it is not reading yet.
/// Several processes can share the checkpoints if each source lists different shards.
public final class StreamConsumer<R> {
  private static final int LISTINGS_MAX = 5;

  private final StreamSource<R> source;
  private final Checkpoints checkpoints;
  private final LossHandler losses;
  private final LongSupplier wallMillis;

  /// Shards whose checkpoint is known to be final, which saves reading it again.
  private final Set<String> finished = new HashSet<>();

  /// The iterators from [#beginAtLatest] and [#resumeWith], until their shards are opened.
  private final Map<String, String> latest = new ConcurrentHashMap<>();

  public StreamConsumer(
      StreamSource<R> source,
      Checkpoints checkpoints,
      LossHandler losses,
      LongSupplier wallMillis) {
    this.source = source;
    this.checkpoints = checkpoints;
    this.losses = losses;
    this.wallMillis = wallMillis;
  }

  /// Begins with the oldest records that the stream still has.
  ///
  /// @param readsLater whether trimming before the first read counts as a loss. A consumer that
  ///   reads at once would report the records that expire while it starts.
  public void beginAtOldest(boolean readsLater) throws IOException, InterruptedException {
    Map<String, Shard> shards = listUntilStable();
    for (Shard shard : shards.values()) {
      String parent = shard.parent();
      if (parent == null || (!shards.containsKey(parent) && !exists(parent))) {
        Position oldest = new Position.Oldest(wallMillis.getAsLong());
        @Nullable String iterator = readsLater ? source.iterator(shard.id(), oldest) : null;
        @Nullable Position exact = iterator == null ? null : source.position(iterator);
        checkpoints.putIfAbsent(shard.id(), exact == null ? oldest : exact);
      }
    }
  }

  /// Begins with the records that are written after this call.
  ///
  /// If iterators are opaque, a shard has no durable position until it returns a record. A consumer
  /// that restarts before then reads that shard from its oldest record, unless it has saved
  /// [#unopenedIterators].
  public void beginAtLatest() throws IOException, InterruptedException {
    long now = wallMillis.getAsLong();
    Map<String, Shard> shards = listUntilStable();
    Set<String> parents = new HashSet<>();
    shards.values().stream().map(Shard::parent).forEach(parents::add);
    for (Shard shard : shards.values()) {
      if (shard.parent() != null) {
        // A parent is closed before its children begin, even if the listing shows it as open.
        checkpoints.putIfAbsent(shard.parent(), new Position.Finished());
      }
      @Nullable String iterator =
          shard.isClosed() || parents.contains(shard.id())
              ? null
              : source.iterator(shard.id(), null);
      @Nullable Position exact = iterator == null ? null : source.position(iterator);
      if (iterator == null) {
        checkpoints.putIfAbsent(shard.id(), new Position.Finished());
      } else if (exact != null) {
        checkpoints.putIfAbsent(shard.id(), exact);
      } else if (checkpoints.get(shard.id()) == null) {
        checkpoints.putIfAbsent(shard.id(), new Position.Oldest(now));
        latest.put(shard.id(), iterator);
      }
    }
  }

  /// Lists the shards, and returns the IDs of those that are unfinished and may be read now.
  public List<String> readable() throws IOException, InterruptedException {
    List<String> readable = new ArrayList<>();
    for (Shard shard : source.shards()) {
      if (finished.contains(shard.id())) {
        continue;
      }
      @Nullable Position position = checkpoints.get(shard.id());
      if (position == null && isParentFinished(shard)) {
        position = new Position.At(shard.first());
        checkpoints.putIfAbsent(shard.id(), position);
      }
      if (position != null && position.isFinished()) {
        finished.add(shard.id());
      } else if (position != null) {
        readable.add(shard.id());
      }
    }
    return readable;
  }

  /// Makes the next [#open] continue with an iterator that was saved with the checkpoint. A new one
  /// can return any number of empty pages first.
  public void resumeWith(String shardId, String iterator) {
    latest.put(shardId, iterator);
  }

  /// Returns the iterators to save for [#resumeWith] before any shard is read, by shard ID.
  public Map<String, String> unopenedIterators() {
    return new LinkedHashMap<>(latest);
  }

  /// Returns a reader that continues at a shard's checkpoint. Does not block.
  public ShardReader<R> open(String shardId, Position checkpoint) {
    return new ShardReader<>(
        source, shardId, checkpoint, latest.remove(shardId), losses, wallMillis);
  }

  private boolean isParentFinished(Shard shard) throws IOException, InterruptedException {
    String parent = shard.parent();
    if (parent == null || finished.contains(parent)) {
      return true;
    }
    if (!(checkpoints.get(parent) instanceof Position.Finished)) {
      if (exists(parent)) {
        return false;
      }
      losses.onLoss(lossMessage(parent, "may have expired with the shard"));
      checkpoints.finish(parent);
    }
    finished.add(parent);
    return true;
  }

  private boolean exists(String shardId) throws IOException, InterruptedException {
    try {
      source.iterator(shardId, new Position.Oldest(wallMillis.getAsLong()));
      return true;
    } catch (ApiException e) {
      if (e.kind() == ApiException.Kind.RESOURCE_NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  /// Returns the union of several listings, which ends with one that adds no shard.
  private Map<String, Shard> listUntilStable() throws IOException, InterruptedException {
    Map<String, Shard> shards = new LinkedHashMap<>();
    int known = -1;
    for (int i = 0; i < LISTINGS_MAX && shards.size() > known; i++) {
      known = shards.size();
      source.shards().forEach(shard -> shards.put(shard.id(), shard));
    }
    return shards;
  }

  static String lossMessage(String shardId, String fate) {
    return "unread records of "
        + shardId
        + " "
        + fate
        + ", because a stream keeps records for only 24 hours";
  }
}
