package dev.evenkeel.simulation.campaign;

/// A plausible bug, expressed as a text replacement in one source file. It exists only in a copy of
/// the class that the test loads.
///
/// @param file the path relative to `dev/evenkeel`
/// @param right the original text
/// @param wrong the replacement text that contains the bug
public record PlantedBug(String name, String file, String right, String wrong) {
  /// Returns the source with the bug injected.
  ///
  /// @throws IllegalArgumentException if the original text does not occur exactly once
  public String plant(String source) {
    int at = source.indexOf(right);
    if (at < 0 || source.indexOf(right, at + 1) >= 0) {
      throw new IllegalArgumentException(
          "'" + name + "' must be updated: " + file + " does not contain exactly once: " + right);
    }
    return source.replace(right, wrong);
  }

  String className() {
    return "dev.evenkeel." + file.substring(0, file.length() - ".java".length()).replace('/', '.');
  }

  @Override
  public String toString() {
    return name;
  }
}
