package dev.evenkeel.data.text;

/// Malformed input, such as invalid JSON or an invalid item. The message is meant for the user.
public final class SyntaxException extends Exception {
  private static final long serialVersionUID = 1L;

  public SyntaxException(String message) {
    super(message, null, false, false);
  }

  /// Returns the message, which has no final period.
  public String reason() {
    return String.valueOf(getMessage());
  }
}
