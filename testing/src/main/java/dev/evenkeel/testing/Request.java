package dev.evenkeel.testing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request that the server has received. Each attempt of the SDK is one.
///
/// @param parameters the first 2,000 bytes of the request's JSON
/// @param error the error's name; null on success
/// @param itemsRead counted before any filter
/// @param faults the kinds of the faults that struck the request
/// @param text all this as one line
public record Request(
    String operation,
    List<String> tables,
    @Nullable String index,
    String parameters,
    @Nullable String error,
    @Nullable String message,
    long itemsRead,
    long itemsReturned,
    double readUnits,
    double writeUnits,
    List<String> faults,
    String text) {
  static Request of(Json json) {
    return new Request(
        json.text("operation"),
        json.list("tables", String.class),
        json.optionalText("index"),
        json.text("parameters"),
        json.optionalText("error"),
        json.optionalText("message"),
        (long) json.number("itemsRead"),
        (long) json.number("itemsReturned"),
        json.number("readUnits"),
        json.number("writeUnits"),
        json.list("faults", String.class),
        json.text("text"));
  }

  @Override
  public String toString() {
    return text;
  }
}
