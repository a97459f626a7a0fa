package dev.evenkeel.tools.client;

/// A failed API call.
public final class ClientException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The value of [#code] when no DynamoDB server responded.
  public static final String UNREACHABLE = "";

  private final String code;

  /// @param code DynamoDB's error code, such as `ResourceNotFoundException`, or [#UNREACHABLE]
  public ClientException(String code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  /// Returns DynamoDB's error code, or [#UNREACHABLE].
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
