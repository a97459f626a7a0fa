package dev.evenkeel.tools.bench;

import java.util.Locale;

/// A problem that prevents a run from starting or finishing, with a one-line message for the user.
public final class BenchFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /// Creates a failure with a formatted message and no stack trace.
  @SuppressWarnings("AnnotateFormatMethod")
  public BenchFailure(String format, Object... values) {
    super(String.format(Locale.ROOT, format, values), null, false, false);
  }
}
