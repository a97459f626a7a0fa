package dev.evenkeel.platform.environment;

import java.util.SortedSet;
import java.util.TreeSet;

/// Calls the functions that the operator has configured for triggers. Thread-safe.
public interface FunctionTransport {
  /// Has no functions.
  FunctionTransport NONE =
      new FunctionTransport() {
        @Override
        public SortedSet<String> names() {
          return new TreeSet<>();
        }

        @Override
        public Result invoke(String name, byte[] event) {
          throw new IllegalArgumentException("unknown function " + name);
        }
      };

  /// The outcome of a call. A reason contains neither a URL's secrets nor the function's output.
  sealed interface Result {}

  /// The function has run to its end.
  record Returned(String body) implements Result {}

  /// The function has failed or timed out, which uses up one retry.
  ///
  /// @param status the HTTP status, or 0 if there was no response
  record Failed(int status, String reason) implements Result {}

  /// The function is unreachable or throttled. It may have run nonetheless.
  record Unavailable(String reason) implements Result {}

  SortedSet<String> names();

  /// Posts an event to one of the [#names]. Blocks for a limited time.
  Result invoke(String name, byte[] event) throws InterruptedException;
}
