package dev.evenkeel.platform.telemetry;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [RequestMeter]s of one process. Thread-safe.
public final class RequestMeters {
  /// The name under which the requests of all tables are counted.
  public static final String REGION = "";

  private final Pair region = new Pair();
  private final ConcurrentHashMap<String, Pair> tables = new ConcurrentHashMap<>();

  private record Pair(RequestMeter reads, RequestMeter writes) {
    Pair() {
      this(new RequestMeter(), new RequestMeter());
    }

    RequestMeter get(boolean isWrite) {
      return isWrite ? writes : reads;
    }
  }

  public RequestMeter region(boolean isWrite) {
    return region.get(isWrite);
  }

  /// @param table the name of an existing table, or [#REGION]
  public RequestMeter of(String table, boolean isWrite) {
    @Nullable Pair pair = table.isEmpty() ? region : tables.get(table);
    return (pair == null ? tables.computeIfAbsent(table, _ -> new Pair()) : pair).get(isWrite);
  }

  /// Returns [#REGION] and the tables that have meters, sorted by name.
  public SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>(tables.keySet());
    names.add(REGION);
    return names;
  }

  /// Removes the meters of a deleted table.
  public void remove(String table) {
    tables.remove(table);
  }
}
