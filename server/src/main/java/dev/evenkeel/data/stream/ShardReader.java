package dev.evenkeel.data.stream;

import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reads one shard in order, and replaces its iterator when that expires. Not thread-safe.
public final class ShardReader<R> {
  /// `TRIM_HORIZON` skips trimmed records silently, so it is safe only within the retention period.
  /// The period divided by this number, usually an hour, allows for clocks that differ.
  private static final int MARGIN_DIVISOR = 24;

  /// A shard that has returned only empty pages for this long has had no record to return.
  private static final long QUIET_MILLIS = Duration.ofMinutes(10).toMillis();

  private final StreamSource<R> source;
  private final String shardId;
  private final LossHandler losses;
  private final LongSupplier wallMillis;

  private Position position;
  private @Nullable String iterator;

  /// The start of the current run of empty pages, while the position is [Position.Oldest].
  private long quietSinceMillis;

  /// @param iterator where to start reading, or null to start at the position
  ShardReader(
      StreamSource<R> source,
      String shardId,
      Position position,
      @Nullable String iterator,
      LossHandler losses,
      LongSupplier wallMillis) {
    this.source = source;
    this.shardId = shardId;
    this.position = position;
    this.iterator = iterator;
    this.losses = losses;
    this.wallMillis = wallMillis;
    this.quietSinceMillis = wallMillis.getAsLong();
  }

  /// Returns the position to store once all records returned so far have been processed.
  public Position position() {
    return position;
  }

  /// Returns null if the next read must get an iterator for the position.
  public @Nullable String iterator() {
    return iterator;
  }

  /// Returns the next page, which may be empty although more records follow. Blocks. A call that
  /// fails skips nothing.
  public List<R> read(int limit) throws IOException, InterruptedException {
    try {
      return readPage(limit);
    } catch (ApiException e) {
      switch (e.kind()) {
        case EXPIRED_ITERATOR -> {}
        case TRIMMED_DATA_ACCESS ->
            skipTo(new Position.Oldest(wallMillis.getAsLong()), "were trimmed");
        case RESOURCE_NOT_FOUND ->
            skipTo(new Position.Finished(), "may have expired with the shard");
        default -> throw e;
      }
      iterator = null;
      return List.of();
    }
  }

  private List<R> readPage(int limit) throws IOException, InterruptedException {
    if (iterator == null && !position.isFinished()) {
      open();
    }
    if (iterator == null) {
      position = new Position.Finished();
      return List.of();
    }
    @Nullable Position exact =
        position instanceof Position.Oldest ? source.position(iterator) : null;
    if (exact != null) {
      // Once this position is stored, no record can be trimmed unnoticed.
      position = exact;
      return List.of();
    }
    StreamSource.Page<R> page = source.records(iterator, limit);
    iterator = page.next();
    position = iterator == null ? new Position.Finished() : after(page.records(), iterator);
    return page.records();
  }

  private void open() throws IOException, InterruptedException {
    long now = wallMillis.getAsLong();
    long retained = source.retention().toMillis();
    if (position instanceof Position.Oldest(long since)
        && now - since > retained - retained / MARGIN_DIVISOR) {
      skipTo(new Position.Oldest(now), "may have been trimmed");
    }
    iterator = source.iterator(shardId, position);
    quietSinceMillis = now;
  }

  private Position after(List<R> records, String next) {
    @Nullable Position exact = source.position(next);
    if (exact != null) {
      return exact;
    }
    if (!records.isEmpty()) {
      return new Position.After(source.sequenceNumber(records.getLast()));
    }
    long now = wallMillis.getAsLong();
    if (position instanceof Position.Oldest && now - quietSinceMillis >= QUIET_MILLIS) {
      Position later = new Position.Oldest(quietSinceMillis);
      quietSinceMillis = now;
      return later;
    }
    return position;
  }

  private void skipTo(Position next, String fate) throws IOException {
    losses.onLoss(StreamConsumer.lossMessage(shardId, fate));
    position = next;
  }
}
