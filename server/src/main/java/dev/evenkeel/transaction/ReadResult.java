package dev.evenkeel.transaction;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.ApiException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What became of a transaction that reads.
public sealed interface ReadResult {
  /// The items as they were at one moment within the request, in order; null where there is none.
  record Items(List<@Nullable BinaryItem> items) implements ReadResult {}

  /// Other transactions and writes were in the way, again and again.
  ///
  /// @param place of an item for which that is so
  record Conflict(int place) implements ReadResult {}

  /// The partition of the items at these places has all that it takes.
  record Busy(List<Integer> places) implements ReadResult {}

  /// A partition rejected the read, because its items exceed the size limit.
  record Rejected(ApiException error) implements ReadResult {}

  /// They cannot be read now, for our fault.
  record Failed(String reason) implements ReadResult {}
}
