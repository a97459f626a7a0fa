package dev.evenkeel.testing;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/// Runs the steps that the server names during a sweep or a race. Immutable.
///
/// @param members the JSON of each member of the request that starts it
record Steps(Map<String, Executable> steps, Map<String, String> members) {
  static final Steps NONE = new Steps(Map.of(), Map.of());

  Steps withStep(String name, Executable step) {
    Map<String, Executable> next = new HashMap<>(steps);
    next.put(name, step);
    return new Steps(next, members);
  }

  Steps withMember(String name, String json) {
    Map<String, String> next = new HashMap<>(members);
    next.put(name, json);
    return new Steps(steps, next);
  }

  /// @param actions runs the actions of a race; receives the member `SweepId`
  /// @throws AssertionError with the report, if a run fails
  String run(AdminClient server, Function<String, Executable> actions) {
    String optional =
        Json.strings(Stream.of("before", "after-failure", "repeat").filter(steps::containsKey));
    Json state = server.call("sweep-start", Json.object(withMember("Steps", optional).members));
    String id = "\"SweepId\":" + (long) state.number("id");
    Steps all = withStep("actions", actions.apply(id));
    @Nullable Throwable cause = null;
    while (!state.isTrue("done")) {
      @Nullable Throwable error = attempt(all.steps.getOrDefault(state.text("step"), () -> {}));
      state = server.call("sweep-check", outcome(id, error));
      if (state.optionalText("step") == null) {
        cause = cause == null ? error : cause;
        state = server.call("sweep-continue", outcome(id, null));
      }
    }
    if (!state.isTrue("passed")) {
      throw new AssertionError(state.text("report"), cause);
    }
    return state.text("report");
  }

  /// Returns why a step has failed, or null.
  static @Nullable Throwable attempt(Executable step) {
    try {
      step.execute();
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted during a sweep", e);
    } catch (Throwable e) {
      return e;
    }
  }

  /// Returns the request that reports the end of a step.
  ///
  /// @param others its other members
  static String outcome(String others, @Nullable Throwable error) {
    return "{"
        + others
        + (error == null ? "" : ",\"Error\":" + Json.quoted(error.toString()))
        + "}";
  }
}
