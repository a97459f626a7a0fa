package dev.evenkeel.data.monitoring;

import dev.evenkeel.platform.telemetry.RequestMeters;
import java.util.Comparator;
import java.util.SortedMap;

/// The requests that are counted together.
///
/// @param table the table's name, or [#REGION] for all requests
public record Series(String table, Source source, boolean isWrite) implements Comparable<Series> {
  public static final String REGION = RequestMeters.REGION;

  private static final Comparator<Series> ORDER =
      Comparator.comparing(Series::table)
          .thenComparing(Series::source)
          .thenComparing(Series::isWrite);

  /// Returns `read` or `write`.
  public String access() {
    return isWrite ? "write" : "read";
  }

  /// Returns the entries of one table.
  public static <V> SortedMap<Series, V> ofTable(SortedMap<Series, V> all, String table) {
    return all.subMap(
        new Series(table, Source.SERVER, false), new Series(table + '\0', Source.SERVER, false));
  }

  @Override
  public int compareTo(Series other) {
    return ORDER.compare(this, other);
  }
}
