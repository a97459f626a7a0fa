package dev.evenkeel.client;

/// A failed API call.
public final class CallFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /// The value of [#code] when no DynamoDB server responded.
  public static final String UNREACHED = "";

  private final String code;

  /// @param code DynamoDB's error code, such as `ResourceNotFoundException`, or [#UNREACHED]
  public CallFailure(String code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  /// Returns DynamoDB's error code, or [#UNREACHED].
  public String code() {
    return code;
  }

  /// Returns the error message for the user.
  public String reason() {
    return String.valueOf(getMessage());
  }

  /// Whether the table or index does not exist.
  public boolean isNotFound() {
    return code.equals("ResourceNotFoundException");
  }
}
