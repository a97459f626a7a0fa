package dev.evenkeel.data.model;

/// A Kinesis data stream that receives, or has received, a table's changes.
///
/// ```
/// ENABLING ──────▶ ACTIVE ◀──▶ UPDATING
///    │               │
///    ▼               ▼
/// ENABLE_FAILED   DISABLING ──▶ DISABLED
/// ```
///
/// In a copied cluster, a destination that has not ended becomes DISABLED at once.
///
/// @param label names the hidden stream that holds the changes until they are delivered. Each
///   enabling has its own.
/// @param problem why the enabling has failed or changes were not delivered; otherwise empty
/// @param changedMillis when the status last changed, in epoch milliseconds
public record KinesisDestination(
    String streamArn,
    String label,
    Status status,
    Precision precision,
    String problem,
    long changedMillis) {
  /// The API and the catalogue use `name()`.
  public enum Status {
    ENABLING,
    ACTIVE,
    UPDATING,
    DISABLING,
    DISABLED,
    ENABLE_FAILED
  }

  /// The unit of a record's `ApproximateCreationDateTime`. The API and the catalogue use `name()`.
  public enum Precision {
    MILLISECOND,
    MICROSECOND
  }

  public StreamSettings hiddenStream() {
    return new StreamSettings(label, StreamSettings.View.NEW_AND_OLD_IMAGES);
  }

  /// Whether new changes enter the hidden stream.
  public boolean captures() {
    return !hasEnded() && status != Status.DISABLING;
  }

  /// Whether nothing more will be sent.
  public boolean hasEnded() {
    return status == Status.DISABLED || status == Status.ENABLE_FAILED;
  }

  /// Whether the destination was disabled with changes undelivered.
  public boolean hasLostChanges() {
    return status == Status.DISABLED && !problem.isEmpty();
  }

  public KinesisDestination with(Status next, String why, long millis) {
    return new KinesisDestination(streamArn, label, next, precision, why, millis);
  }

  public KinesisDestination with(Precision next) {
    return new KinesisDestination(streamArn, label, status, next, problem, changedMillis);
  }
}
