package dev.evenkeel.platform.telemetry;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The meters in which one request will be counted. The object that represents a request extends
/// this class, so that counting a request for one table allocates nothing.
///
/// Used by one thread at a time.
public class MeteredRequest {
  private @Nullable RequestMeter region;
  private @Nullable RequestMeter table;
  private @Nullable List<RequestMeter> otherTables;

  private @Nullable RequestTrace trace;
  private long queuedNanos;

  /// Returns the ID that the client receives. Valid during [#count].
  public String id() {
    return "";
  }

  /// Returns the client's `traceparent` or `X-Amzn-Trace-Id` header, or null.
  public @Nullable String traceHeader() {
    return null;
  }

  /// @param started null if the request is not traced
  public final void setTrace(@Nullable RequestTrace started) {
    trace = started;
  }

  /// Sets how long the request waited before it was parsed.
  public final void setQueuedNanos(long nanos) {
    queuedNanos = nanos;
  }

  final long queuedNanos() {
    return queuedNanos;
  }

  /// Names a table in the trace.
  public final void nameTable(String name) {
    if (trace != null) {
      trace.nameTable(name);
    }
  }

  /// @param meter null if the request does not count for the region
  public final void setRegion(@Nullable RequestMeter meter) {
    region = meter;
  }

  /// Adds a table. Adding the same table again has no effect.
  public final void addTable(RequestMeter meter) {
    if (table == null) {
      table = meter;
    } else if (!table.equals(meter)) {
      otherTables = otherTables == null ? new ArrayList<>() : otherTables;
      if (!otherTables.contains(meter)) {
        otherTables.add(meter);
      }
    }
  }

  /// Counts the request's outcome.
  ///
  /// @param status the HTTP status; a server error is a failure
  /// @param error the error name, or empty on success
  public final void count(long nanos, int status, String error) {
    if (trace != null) {
      trace.finish(this, nanos, status, error);
    }
    boolean isFailure = status >= 500;
    if (region != null) {
      region.record(nanos, error, isFailure);
    }
    if (table != null) {
      table.record(nanos, error, isFailure);
    }
    if (otherTables != null) {
      otherTables.forEach(each -> each.record(nanos, error, isFailure));
    }
  }
}
