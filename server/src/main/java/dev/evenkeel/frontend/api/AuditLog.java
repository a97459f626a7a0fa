package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.platform.environment.Environment;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records changes and denials as JSON lines. `docs/operate/audit-log.md` describes the members. No
/// entry contains item data or secrets. Thread-safe.
public final class AuditLog {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final int DENIALS_PER_CALLER_MAX = 10;
  private static final int DENIALS_MAX = 120;

  /// The limit on each text that an unauthorized caller can put in an entry.
  private static final int DENIAL_CHARS_MAX = 600;

  private static final int PARAMETER_CHARS_MAX = 64 << 10;

  private final Environment environment;
  private final @Nullable Consumer<String> sink;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<String, Integer> denialsByCaller = new HashMap<>();
  private long windowStart;
  private int denials;
  private long suppressed;

  /// @param sink stores one line durably, and may block; null to record nothing
  public AuditLog(Environment environment, @Nullable Consumer<String> sink) {
    this.environment = environment;
    this.sink = sink;
    this.windowStart = environment.clock().monotonicNanos();
  }

  /// Whether an operation with this name can change anything other than items and statistics.
  public static boolean isChange(String operation) {
    return !DataOperations.contains(operation)
        && Stream.of("Describe", "List", "Get", "Check", "Report").noneMatch(operation::startsWith);
  }

  /// Records the outcome of a change, then runs `respond`. Does not block. A denial is left out,
  /// because it has its own entry.
  ///
  /// @param error the error's name, or empty on success
  public void change(
      Origin origin, String action, Map<String, ?> parameters, String error, Runnable respond) {
    if (sink == null || error.startsWith("AccessDenied")) {
      respond.run();
      return;
    }
    Map<String, @Nullable Object> entry =
        entry(origin, action, error.isEmpty() ? "Success" : error);
    Map<String, @Nullable Object> bounded = new LinkedHashMap<>();
    parameters.forEach((name, value) ->
        bounded.put(
            name, JsonTree.write(value).length() <= PARAMETER_CHARS_MAX ? value : "(too large)"));
    entry.put("parameters", bounded);
    write(sink, entry, respond);
  }

  /// Records a failed authentication or authorization, unless there have been too many. Does not
  /// block.
  public void denial(Origin origin, String action, String resource, ApiException error) {
    if (sink == null) {
      return;
    }
    long skipped = admit(origin.principal().arn() + " " + origin.address());
    if (skipped < 0) {
      return;
    }
    Map<String, @Nullable Object> entry = entry(origin, action, error.kind().shape());
    entry.put("resource", shortened(resource));
    // Other messages may quote the request's headers.
    if (error.kind() == ApiException.Kind.ACCESS_DENIED) {
      entry.put("reason", shortened(String.valueOf(error.getMessage())));
    }
    if (skipped > 0) {
      entry.put("suppressed", BigDecimal.valueOf(skipped));
    }
    write(sink, entry, () -> {});
  }

  /// Returns the number of denials left out since the last entry, or −1 to leave this one out.
  private long admit(String caller) {
    lock.lock();
    try {
      long now = environment.clock().monotonicNanos();
      if (now - windowStart >= WINDOW.toNanos()) {
        windowStart = now;
        denials = 0;
        denialsByCaller.clear();
      }
      if (denials == DENIALS_MAX
          || denialsByCaller.getOrDefault(caller, 0) == DENIALS_PER_CALLER_MAX) {
        suppressed++;
        return -1;
      }
      denials++;
      denialsByCaller.merge(caller, 1, Integer::sum);
      long skipped = suppressed;
      suppressed = 0;
      return skipped;
    } finally {
      lock.unlock();
    }
  }

  private Map<String, @Nullable Object> entry(Origin origin, String action, String result) {
    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put("time", Instant.ofEpochMilli(environment.clock().wallMillis()).toString());
    entry.put("logger", "audit");
    entry.put("principal", origin.principal().arn());
    entry.put("accessKeyId", origin.principal().accessKey());
    entry.put("sourceIp", origin.address());
    entry.put("action", action);
    entry.put("result", result);
    return entry;
  }

  private void write(Consumer<String> to, Map<String, @Nullable Object> entry, Runnable then) {
    environment
        .tasks()
        .fork(
            "audit",
            () -> {
              to.accept(JsonTree.write(entry));
              then.run();
            });
  }

  private static String shortened(String text) {
    return text.length() <= DENIAL_CHARS_MAX ? text : text.substring(0, DENIAL_CHARS_MAX) + "…";
  }
}
