package dev.evenkeel.testing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/// A fault sweep for [Evenkeel#sweep], such as `Sweep.of(shop::order).check(this::verify)`.
/// Immutable.
public final class Sweep {
  private final Executable action;
  private final Executable check;

  /// The JSON of each member of the request.
  private final Map<String, String> members;

  private Sweep(Executable action, Executable check, Map<String, String> members) {
    this.action = action;
    this.check = check;
    this.members = members;
  }

  /// @param action the code whose requests get faults
  public static Sweep of(Executable action) {
    return new Sweep(action, () -> {}, Map.of());
  }

  /// Verifies the outcome of each run. These requests get no faults.
  public Sweep check(Executable assertions) {
    return new Sweep(action, assertions, members);
  }

  /// Limits the runs with a fault. The default is 100.
  public Sweep maxRuns(int runs) {
    return with("MaxRuns", Integer.toString(runs));
  }

  /// Repeats one run of a report, such as `PutItem:orders:1:error`.
  public Sweep only(String run) {
    return with("Only", Json.quoted(run));
  }

  /// Leaves out these kinds of fault.
  public Sweep skip(String... kinds) {
    return with(
        "Skip", Stream.of(kinds).map(Json::quoted).collect(Collectors.joining(",", "[", "]")));
  }

  private Sweep with(String name, String json) {
    Map<String, String> next = new LinkedHashMap<>(members);
    next.put(name, json);
    return new Sweep(action, check, next);
  }

  String run(AdminClient server) {
    String id =
        "{\"SweepId\":" + (long) server.call("sweep-start", Json.object(members)).number("id");
    @Nullable Throwable cause = null;
    while (true) {
      String failure = "";
      try {
        action.execute();
        server.call("sweep-check", id + "}");
        check.execute();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted during a sweep", e);
      } catch (Throwable e) {
        cause = cause == null ? e : cause;
        failure = ",\"Error\":" + Json.quoted(e.toString());
      }
      Json step = server.call("sweep-continue", id + failure + "}");
      if (step.isTrue("done")) {
        if (!step.isTrue("passed")) {
          throw new AssertionError(step.text("report"), cause);
        }
        return step.text("report");
      }
    }
  }
}
