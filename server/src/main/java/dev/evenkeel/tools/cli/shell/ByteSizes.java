package dev.evenkeel.tools.cli.shell;

import java.util.List;
import java.util.Locale;

/// Formats byte counts for display.
public final class ByteSizes {
  private static final int UNIT = 1024;
  private static final List<String> UNITS = List.of("KB", "MB", "GB", "TB");

  private ByteSizes() {}

  /// Rounds to about three digits, such as `1.5 KB` or `340 MB`.
  public static String format(long bytes) {
    if (bytes < UNIT) {
      return bytes + " B";
    }
    double size = bytes;
    int unit = -1;
    while (size >= UNIT && unit < UNITS.size() - 1) {
      size /= UNIT;
      unit++;
    }
    return String.format(Locale.ROOT, size < 10 ? "%.1f %s" : "%.0f %s", size, UNITS.get(unit));
  }
}
