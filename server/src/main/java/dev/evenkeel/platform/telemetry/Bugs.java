package dev.evenkeel.platform.telemetry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Reports the bugs of background work that is retried after any exception. Such work must not stop
/// the process, because one bad table would stop every leader in turn. Thread-safe.
public final class Bugs {
  /// Counts every unexpected exception, and fails a simulation.
  public static final String PROBE = "task.unexpected-exception";

  private static final System.Logger LOGGER = System.getLogger(Bugs.class.getName());

  /// Exceptions of one class count as the same bug if this many stack frames match.
  private static final int FRAMES = 10;

  private final Probes probes;

  /// The bugs that have been logged. The keys omit messages, so the code bounds their number.
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Report latest;

  /// An unexpected exception and its log message.
  public record Report(String message, Throwable cause) {}

  Bugs(Probes probes) {
    this.probes = probes;
  }

  /// Hits the probe, and logs the stack trace once per bug. Ignores I/O failures and
  /// [ExpectedException]s.
  ///
  /// @param what the operation that failed, such as "cannot archive the log"
  public void reportIfUnexpected(String what, Throwable failure) {
    @Nullable Throwable cause = failure.getCause();
    if (failure instanceof CompletionException && cause != null) {
      reportIfUnexpected(what, cause);
    } else if (!isExpected(failure)) {
      // Tests search the log for "unexpected exception".
      String message = what + ": unexpected exception (this is a bug), will retry";
      latest = new Report(message, failure);
      probes.hit(PROBE);
      String origin = Arrays.stream(failure.getStackTrace()).limit(FRAMES).toList().toString();
      if (logged.add(failure.getClass().getName() + origin)) {
        LOGGER.log(System.Logger.Level.ERROR, message, failure);
      }
    }
  }

  /// Returns an exception's text for use in a message. The text of a bug may quote data, so it
  /// starts with the class name, after which support bundles cut the message.
  public static String describe(Throwable failure) {
    @Nullable String message = failure.getMessage();
    return message != null && isExpected(failure) ? message : failure.toString();
  }

  private static boolean isExpected(Throwable failure) {
    return failure instanceof IOException
        || failure instanceof UncheckedIOException
        || failure instanceof ExpectedException;
  }

  /// Returns the latest unexpected exception, or null if there was none.
  public @Nullable Report latest() {
    return latest;
  }
}
