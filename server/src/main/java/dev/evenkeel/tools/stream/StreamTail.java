package dev.evenkeel.tools.stream;

import dev.evenkeel.data.stream.Checkpoints;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.data.stream.StreamConsumer;
import dev.evenkeel.tools.client.RawJson;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Follows a stream on one thread, and keeps its positions only in memory. The records of each item
/// arrive in order. Fails instead of skipping records that the stream no longer has.
public final class StreamTail {
  private static final int PAGE_RECORDS = 1_000;

  /// AWS Lambda also polls each shard four times per second.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// AWS allows ten calls of DescribeStream per second, and other consumers need some of them.
  private static final Duration LISTING_INTERVAL = Duration.ofSeconds(1);

  private final HttpStream stream;
  private final Positions positions = new Positions();
  private final StreamConsumer<HttpStream.StreamRecord> consumer;

  /// The unfinished shards whose parents are finished, by shard ID.
  private final Map<String, ShardReader<HttpStream.StreamRecord>> readers = new LinkedHashMap<>();

  private long listedNanos = System.nanoTime() - LISTING_INTERVAL.toNanos();

  private StreamTail(HttpStream stream) {
    this.stream = stream;
    this.consumer =
        new StreamConsumer<>(
            stream,
            positions,
            loss -> {
              throw new IOException(loss);
            },
            System::currentTimeMillis);
  }

  /// @param isFromOldest whether to begin with the oldest record, instead of the next new one
  public static StreamTail begin(HttpStream stream, boolean isFromOldest)
      throws IOException, InterruptedException {
    while (stream.status().equals("ENABLING")) {
      Thread.sleep(LISTING_INTERVAL);
    }
    StreamTail tail = new StreamTail(stream);
    if (isFromOldest) {
      tail.consumer.beginAtOldest(false);
    } else {
      tail.consumer.beginAtLatest();
    }
    return tail;
  }

  /// Reads one page of each shard, and pauses if all are empty.
  ///
  /// @return false once the stream is disabled and all its records have been read
  public boolean poll(Sink sink) throws IOException, InterruptedException {
    if (System.nanoTime() - listedNanos >= LISTING_INTERVAL.toNanos() && !openShards()) {
      return false;
    }
    boolean isIdle = true;
    for (var shard : List.copyOf(readers.entrySet())) {
      for (HttpStream.StreamRecord record : shard.getValue().read(PAGE_RECORDS)) {
        sink.accept(record.json());
        isIdle = false;
      }
      if (shard.getValue().position().isFinished()) {
        positions.finish(shard.getKey());
        readers.remove(shard.getKey());
      }
    }
    if (isIdle) {
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }

  /// Returns whether more records can follow.
  private boolean openShards() throws IOException, InterruptedException {
    // An enabled stream can list a shard's children late. Only a listing that follows the status
    // DISABLED is complete.
    boolean isDisabled = readers.isEmpty() && stream.status().equals("DISABLED");
    for (String shardId : consumer.readable()) {
      readers.computeIfAbsent(
          shardId, id -> consumer.open(id, Objects.requireNonNull(positions.get(id))));
    }
    listedNanos = System.nanoTime();
    return !isDisabled || !readers.isEmpty();
  }

  /// Receives the records as `GetRecords` returned them.
  @FunctionalInterface
  public interface Sink {
    void accept(RawJson record) throws IOException;
  }

  private static final class Positions implements Checkpoints {
    private final Map<String, Position> byShard = new HashMap<>();

    @Override
    public @Nullable Position get(String shardId) {
      return byShard.get(shardId);
    }

    @Override
    public void putIfAbsent(String shardId, Position position) {
      byShard.putIfAbsent(shardId, position);
    }

    @Override
    public void finish(String shardId) {
      byShard.put(shardId, new Position.Finished());
    }
  }
}
