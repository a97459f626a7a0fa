package dev.evenkeel.client;

import dev.evenkeel.model.AttributeValue;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLException;

/// A blocking DynamoDB API client. Not thread-safe: use one client per thread.
///
/// Transient failures, such as throttling, a server that is starting or a lost connection, are
/// retried with exponential backoff. Use [#once] for calls that are not idempotent.
public final class DynamoClient {
  private static final String SERVICE = "DynamoDB_20120810.";
  private static final Duration ANSWER_WITHIN = Duration.ofMinutes(1);
  private static final long WAIT_MILLIS_MIN = 25;
  private static final long WAIT_MILLIS_MAX = 5_000;
  private static final int OK = 200;
  private static final int SERVER_ERROR = 500;
  private static final Set<String> THROTTLES =
      Set.of(
          "ProvisionedThroughputExceededException",
          "ThrottlingException",
          "RequestLimitExceeded",
          "LimitExceededException");

  static {
    // By default, the JDK keeps only five idle connections, however many threads use them.
    System.setProperty("http.maxConnections", "64");
  }

  private final Target target;
  private final Duration patience;
  private final Signer signer;
  private boolean wasAnswered;

  /// @param patience how long to retry a call; connection failures are not retried until the server
  ///     has responded at least once
  public DynamoClient(Target target, Duration patience) {
    this.target = target;
    this.patience = patience;
    this.signer =
        new Signer(target.credentials(), target.region(), target.host(), InstantSource.system());
  }

  /// Returns the endpoint and credentials that this client uses.
  public Target target() {
    return target;
  }

  /// Returns a client with the same target and the given retry timeout, for use by another thread.
  public DynamoClient another(Duration patience) {
    DynamoClient client = new DynamoClient(target, patience);
    client.wasAnswered = wasAnswered;
    return client;
  }

  /// Calls an idempotent operation.
  ///
  /// @param operation the operation name, such as `GetItem`; for a service other than DynamoDB,
  ///     prefixed with the service name and a dot
  public Map<String, AttributeValue> call(String operation, Map<String, AttributeValue> request)
      throws CallFailure, InterruptedException {
    return call(operation, JsonText.bytes(AttributeValue.M.of(request)), true);
  }

  /// Calls a non-idempotent operation. It is retried only if it certainly had no effect.
  public Map<String, AttributeValue> once(String operation, Map<String, AttributeValue> request)
      throws CallFailure, InterruptedException {
    return call(operation, JsonText.bytes(AttributeValue.M.of(request)), false);
  }

  /// Calls an idempotent operation with an already serialized request.
  ///
  /// @param body the request as JSON
  public Map<String, AttributeValue> call(String operation, byte[] body)
      throws CallFailure, InterruptedException {
    return call(operation, body, true);
  }

  private Map<String, AttributeValue> call(String operation, byte[] body, boolean isRepeatable)
      throws CallFailure, InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    for (long wait = WAIT_MILLIS_MIN; ; wait = Math.min(2 * wait, WAIT_MILLIS_MAX)) {
      try {
        return exchange(operation, body);
      } catch (Passing passing) {
        boolean mayRepeat = passing.wasRefused || isRepeatable;
        if (!mayRepeat || System.nanoTime() + wait * 1_000_000 - end > 0) {
          throw passing.failure;
        }
        Thread.sleep(ThreadLocalRandom.current().nextLong(wait / 2, wait + 1));
      }
    }
  }

  private Map<String, AttributeValue> exchange(String operation, byte[] body)
      throws CallFailure, Passing {
    int status;
    byte[] answer;
    try {
      HttpURLConnection connection = open(operation, body);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
      status = connection.getResponseCode();
      answer = Connections.answer(connection);
    } catch (IOException e) {
      CallFailure failure = unreached(e);
      if (!wasAnswered) {
        throw failure;
      }
      throw new Passing(failure, e instanceof ConnectException);
    }
    if (status == OK) {
      wasAnswered = true;
      return members(answer);
    }
    throw refused(status, answer);
  }

  private HttpURLConnection open(String operation, byte[] body) throws IOException {
    HttpURLConnection connection =
        Connections.open(target.endpoint().resolve("/"), target.trust(), ANSWER_WITHIN);
    connection.setRequestMethod("POST");
    connection.setDoOutput(true);
    // Otherwise the JDK silently resends a request whose connection is lost.
    connection.setFixedLengthStreamingMode(body.length);
    String called = operation.indexOf('.') < 0 ? SERVICE + operation : operation;
    connection.setRequestProperty("Content-Type", Signer.CONTENT_TYPE);
    connection.setRequestProperty("X-Amz-Target", called);
    Signer.Signed signed = signer.sign(called, body);
    connection.setRequestProperty("X-Amz-Date", signed.stamp());
    connection.setRequestProperty("Authorization", signed.authorization());
    String token = signer.sessionToken();
    if (token != null) {
      connection.setRequestProperty("X-Amz-Security-Token", token);
    }
    return connection;
  }

  private CallFailure unreached(IOException e) {
    String why =
        switch (e) {
          case UnknownHostException _ -> "unknown host " + target.endpoint().getHost();
          case SSLException secure -> Trust.reason(secure);
          case ConnectException _ -> "connection refused";
          default -> String.valueOf(e.getMessage());
        };
    return new CallFailure(
        CallFailure.UNREACHED, "cannot reach a server at " + target.endpoint() + " (" + why + ")");
  }

  /// Converts an error response to a failure.
  private CallFailure refused(int status, byte[] answer) throws Passing {
    String code = "";
    String message = "";
    try {
      Map<String, AttributeValue> members = members(answer);
      String type = text(members, "__type");
      code = type.substring(type.indexOf('#') + 1);
      message = text(members, "message") + text(members, "Message");
    } catch (CallFailure _) {
      // The response is not JSON, so report only its status.
    }
    wasAnswered |= !code.isEmpty();
    String said = message.isEmpty() ? code : message;
    CallFailure failure =
        new CallFailure(
            code.isEmpty() ? CallFailure.UNREACHED : code,
            code.isEmpty()
                ? target.endpoint() + " returned HTTP " + status + "; is this a DynamoDB endpoint?"
                : said);
    if (THROTTLES.contains(code)) {
      throw new Passing(failure, true);
    }
    if (status >= SERVER_ERROR) {
      throw new Passing(failure, false);
    }
    return failure;
  }

  private Map<String, AttributeValue> members(byte[] answer) throws CallFailure {
    try {
      if (JsonText.parse(answer) instanceof AttributeValue.M(var members)) {
        return members;
      }
    } catch (TextFault _) {
      // Falls through to the error below.
    }
    throw new CallFailure(
        CallFailure.UNREACHED, target.endpoint() + " did not return a valid DynamoDB response");
  }

  private static String text(Map<String, AttributeValue> members, String name) {
    return members.get(name) instanceof AttributeValue.S(var text) ? text : "";
  }

  /// A transient failure, which may be retried.
  private static final class Passing extends Exception {
    private static final long serialVersionUID = 1L;

    final CallFailure failure;

    /// Whether the request certainly had no effect.
    final boolean wasRefused;

    Passing(CallFailure failure, boolean wasRefused) {
      super(failure.getMessage(), null, false, false);
      this.failure = failure;
      this.wasRefused = wasRefused;
    }
  }
}
