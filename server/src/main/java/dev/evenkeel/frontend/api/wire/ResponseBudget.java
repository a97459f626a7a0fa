package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;

/// The memory budget of one response while it is collected, serialized and sent. Thread-safe.
///
/// Responses that fit in one array ([#FREE_BYTES]) are not counted, because the number of in-flight
/// requests already bounds them.
@FunctionalInterface
public interface ResponseBudget {
  /// For responses that stay within the process.
  ResponseBudget UNBOUNDED = _ -> true;

  /// The size that a response may always use.
  int FREE_BYTES = ResponseBufferPool.ARRAY_BYTES;

  /// Raises the response's reservation to this total. The budget's owner releases the whole
  /// reservation after the response is sent.
  ///
  /// @return false if memory is short or the client has disconnected; the existing reservation is
  ///   kept
  boolean reserve(long bytes);

  /// Reserves memory for items of this size and for their JSON.
  default boolean reserveItems(long bytes) {
    return reserve(2 * bytes + bytes / 2);
  }

  /// Like [#reserveItems], but throws like [#require].
  default void requireItems(long bytes) {
    if (!reserveItems(bytes)) {
      throw busy();
    }
  }

  /// Reserves memory for a page of items, shrinking the page if memory is short.
  ///
  /// @param bytes the size of a full page
  /// @return the page size to use
  default long reservePage(long bytes) {
    long page = bytes;
    while (page > FREE_BYTES / 4 && !reserveItems(page)) {
      page /= 2;
    }
    return page;
  }

  /// Like [#reserve], but throws on failure. For responses that cannot be shortened.
  ///
  /// @throws ApiException a ServiceUnavailable, which clients retry
  default void require(long bytes) {
    if (!reserve(bytes)) {
      throw busy();
    }
  }

  /// Returns the error for an exhausted budget.
  static ApiException busy() {
    return ApiException.of(
        ApiException.Kind.SERVICE_UNAVAILABLE,
        "Not enough memory for this response. Try again later, request less data, or raise --memory.");
  }
}
