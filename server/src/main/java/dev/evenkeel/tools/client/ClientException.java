package dev.evenkeel.tools.client;

import java.util.Set;

/// A failed API call.
public final class ClientException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The value of [#code] when no DynamoDB server responded.
  public static final String UNREACHABLE = "";

  private static final int SERVER_ERROR = 500;
  private static final Set<String> THROTTLES =
      Set.of(
          "ProvisionedThroughputExceededException",
          "ThrottlingException",
          "RequestLimitExceeded",
          "LimitExceededException");

  private final String code;
  private final int status;
  private final boolean isTimeout;
  private boolean wasSent = true;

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

  /// Returns the failure of a request for which no connection could be opened.
  public static ClientException notSent(String message) {
    ClientException failure = new ClientException(UNREACHABLE, message);
    failure.wasSent = false;
    return failure;
  }

  /// Whether the request may have reached the server.
  public boolean wasSent() {
    return wasSent;
  }

  /// Whether there was a server error or no valid response, so the outcome is unknown.
  public boolean isServerFailure() {
    return code.isEmpty() || status >= SERVER_ERROR;
  }

  /// Whether the server rejected the request because of a rate limit.
  public boolean isThrottled() {
    return THROTTLES.contains(code);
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
