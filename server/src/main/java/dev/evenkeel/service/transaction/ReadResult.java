package dev.evenkeel.service.transaction;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a read transaction.
public sealed interface ReadResult {
  /// The items as of a single instant during the request, in request order. Missing items are null.
  record Items(List<@Nullable BinaryItem> items) implements ReadResult {}

  /// Every attempt conflicted with other transactions or writes.
  ///
  /// @param position the index of a conflicting item
  record Conflict(int position) implements ReadResult {}

  /// The partition holding the items at these indexes is throttling requests.
  record Busy(List<Integer> positions) implements ReadResult {}

  /// A partition rejected the read because its items exceed the size limit.
  record Rejected(ApiException error) implements ReadResult {}

  /// The items cannot be read right now because of a server-side failure.
  record Failed(String reason) implements ReadResult {}
}
