package dev.evenkeel.data.stream;

import dev.evenkeel.data.model.TableStreams;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The operations on one stream. Methods block, and may be called by several threads.
///
/// An implementation reports `ExpiredIteratorException`, `TrimmedDataAccessException` and
/// `ResourceNotFoundException` as an [dev.evenkeel.data.model.ApiException] of that kind.
///
/// @param <R> the type of the records
public interface StreamSource<R> {
  /// @param first the shard's `StartingSequenceNumber`
  record Shard(String id, @Nullable String parent, String first, boolean isClosed) {}

  /// @param next the iterator for the next page; null at the end of a closed shard
  record Page<R>(List<R> records, @Nullable String next) {}

  /// Calls `DescribeStream` for all pages.
  List<Shard> shards() throws IOException, InterruptedException;

  /// Calls `GetShardIterator`.
  ///
  /// @param position null for `LATEST`; never finished
  /// @return null if the shard is closed and has no record at the position or later
  @Nullable String iterator(String shardId, @Nullable Position position)
      throws IOException, InterruptedException;

  /// Calls `GetRecords`.
  Page<R> records(String iterator, int limit) throws IOException, InterruptedException;

  String sequenceNumber(R record);

  /// Returns how long a record remains readable.
  default Duration retention() {
    return TableStreams.RETENTION;
  }

  /// Returns the position of an iterator, or null if iterators are opaque, as they are to clients.
  default @Nullable Position position(String iterator) {
    return null;
  }
}
