package dev.evenkeel.platform.telemetry;

/// A named value attached to a log line, passed as a parameter to `System.Logger`.
///
/// ```
/// log.log(Level.INFO, "segment sealed", Field.of("segment", 7), Field.of("bytes", size));
/// ```
///
/// @param value written as a JSON number or Boolean if it is one, otherwise as a string
public record Field(String name, Object value) {
  public static Field of(String name, Object value) {
    return new Field(name, value);
  }

  @Override
  public String toString() {
    return name + "=" + value;
  }
}
