package dev.evenkeel.tools.client;

/// A failed API call.
public final class ClientException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The value of [#code] when no DynamoDB server responded.
  public static final String UNREACHABLE = "";

  private final String code;
  private final int status;
  private final boolean isTimeout;

  /// @param code DynamoDB's error code, such as `ResourceNotFoundException`, or [#UNREACHABLE]
  public ClientException(String code, String message) {
    this(code, message, 0, false);
  }

  /// @param status the HTTP status, or 0 if there was no response
  public ClientException(String code, String message, int status, boolean isTimeout) {
    super(message, null, false, false);
    this.code = code;
    this.status = status;
    this.isTimeout = isTimeout;
  }

  /// Returns the HTTP status, or 0 if there was no response.
  public int status() {
    return status;
  }

  public boolean isTimeout() {
    return isTimeout;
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
