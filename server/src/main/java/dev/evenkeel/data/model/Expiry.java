package dev.evenkeel.data.model;

/// A table's Time to Live (TTL) settings.
///
/// @param attribute the attribute that holds an item's expiry time in epoch seconds
public record Expiry(String attribute, Status status) {
  /// `name()` is the value used in the API. A table without TTL settings is reported as DISABLED.
  public enum Status {
    /// Existing items are being backfilled.
    ENABLING,
    ENABLED,
    /// The partitions have not yet been notified that TTL is disabled.
    DISABLING
  }

  public Expiry with(Status next) {
    return new Expiry(attribute, next);
  }
}
