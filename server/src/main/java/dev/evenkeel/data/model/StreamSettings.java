package dev.evenkeel.data.model;

/// The settings of a table's stream.
///
/// @param label the stream's creation time in the API's format; unique within the table
/// @param view which item images the records contain
public record StreamSettings(String label, View view) {
  /// Ends the label of a stream that only feeds a [KinesisDestination].
  static final String HIDDEN = "+kinesis";

  /// Which item images a stream record contains in addition to the keys. `name()` is the value used
  /// in the API.
  public enum View {
    KEYS_ONLY,
    NEW_IMAGE,
    OLD_IMAGE,
    NEW_AND_OLD_IMAGES
  }

  /// Whether clients must not see the stream.
  public boolean isHidden() {
    return label.endsWith(HIDDEN);
  }
}
