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
  record Failed(int status, String reason) implements Result {
    /// A shard's stored state has only the text of its last error, so that text must also show who
    /// has failed. This tag is therefore part of the stored format.
    private static final String FUNCTION_TAG = "the function ";

    /// Returns a failure of the function's own code, and not of the server that runs it.
    ///
    /// @param what such as `timed out`
    public static Failed inFunction(int status, String what) {
      return new Failed(status, FUNCTION_TAG + what);
    }

    public static boolean isInFunction(String reason) {
      return reason.startsWith(FUNCTION_TAG);
    }
  }

  /// The function is unreachable or throttled. It may have run nonetheless.
  record Unavailable(String reason) implements Result {}

  SortedSet<String> names();

  /// Posts an event to one of the [#names]. Blocks for a limited time.
  Result invoke(String name, byte[] event) throws InterruptedException;
}
