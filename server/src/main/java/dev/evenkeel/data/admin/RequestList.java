package dev.evenkeel.data.admin;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of `ListRequests`.
///
/// @param requests in the order of their responses
/// @param dropped how many of the requested ones no longer fit into the server's memory
/// @param last the number of the newest request, from which to continue
public record RequestList(List<Request> requests, long dropped, long last) {
  /// One request of a client. No string has control characters.
  ///
  /// @param parameters the start of the request's JSON
  /// @param error the error's name; null on success
  /// @param itemsRead counted before any filter
  /// @param faults the kinds of the faults that struck
  /// @param text all this as one line
  public record Request(
      long number,
      long timeMillis,
      String operation,
      List<String> tables,
      @Nullable String index,
      String parameters,
      @Nullable String error,
      @Nullable String message,
      long itemsRead,
      long itemsReturned,
      BigDecimal readUnits,
      BigDecimal writeUnits,
      List<String> faults,
      String text) {}
}
