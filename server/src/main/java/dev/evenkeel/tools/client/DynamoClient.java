package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLException;

/// A blocking DynamoDB API client. Not thread-safe: use one client per thread.
///
/// Transient failures, such as throttling, a server that is starting or a lost connection, are
/// retried with exponential backoff. Use [#callOnce] for calls that are not idempotent.
public final class DynamoClient {
  /// The prefix of the names of admin operations.
  public static final String ADMIN = "EvenkeelAdmin_1.";

  private static final String SERVICE = "DynamoDB_20120810.";
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);
  private static final Backoff BACKOFF = Backoff.ofMillis(25, 5_000);
  private static final int OK = 200;
  private static final int SERVER_ERROR = 500;

  private final Target target;
  private final Duration retryTimeout;
  private final Duration readTimeout;
  private final Signer signer;
  private boolean hasResponded;
  private boolean closesConnections;

  /// @param retryTimeout how long to retry a call; connection failures are not retried until the
  ///   server has responded at least once
  public DynamoClient(Target target, Duration retryTimeout) {
    this(target, retryTimeout, READ_TIMEOUT);
  }

  /// @param readTimeout how long to wait for each response
  public DynamoClient(Target target, Duration retryTimeout, Duration readTimeout) {
    this.readTimeout = readTimeout;
    this.target = target;
    this.retryTimeout = retryTimeout;
    this.signer = new Signer(target.credentials(), target.region(), target.host(), target.time());
  }

  /// Returns the endpoint and credentials that this client uses.
  public Target target() {
    return target;
  }

  /// Returns a client with the same target and the given retry timeout, for use by another thread.
  public DynamoClient withRetryTimeout(Duration retryTimeout) {
    DynamoClient client = new DynamoClient(target, retryTimeout);
    client.hasResponded = hasResponded;
    return client;
  }

  /// Makes this client close each connection after its response.
  void closeConnections() {
    closesConnections = true;
  }

  /// Calls an idempotent operation.
  ///
  /// @param operation the operation name, such as `GetItem`; for a service other than DynamoDB,
  ///   prefixed with the service name and a dot
  public Map<String, AttributeValue> call(String operation, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    return call(operation, JsonText.bytes(AttributeValue.M.of(request)));
  }

  /// Calls a non-idempotent operation. It is retried only if it certainly had no effect.
  public Map<String, AttributeValue> callOnce(String operation, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    return members(send(operation, JsonText.bytes(AttributeValue.M.of(request)), false));
  }

  /// Calls an idempotent operation with an already serialized request.
  ///
  /// @param body the request as JSON
  public Map<String, AttributeValue> call(String operation, byte[] body)
      throws ClientException, InterruptedException {
    return members(callRaw(operation, body));
  }

  /// Calls an idempotent operation, and returns the response as JSON.
  public byte[] callRaw(String operation, byte[] body)
      throws ClientException, InterruptedException {
    return send(operation, body, true);
  }

  private byte[] send(String operation, byte[] body, boolean isIdempotent)
      throws ClientException, InterruptedException {
    long deadline = System.nanoTime() + retryTimeout.toNanos();
    for (int retries = 0; ; retries++) {
      try {
        return exchange(operation, body);
      } catch (TransientFailure transientFailure) {
        boolean mayRetry = transientFailure.wasRejected || isIdempotent;
        long wait = BACKOFF.delay(retries).toMillis();
        if (!mayRetry || System.nanoTime() + wait * 1_000_000 - deadline > 0) {
          throw transientFailure.failure;
        }
        Thread.sleep(ThreadLocalRandom.current().nextLong(wait / 2, wait + 1));
      }
    }
  }

  private byte[] exchange(String operation, byte[] body) throws ClientException, TransientFailure {
    int status;
    byte[] response;
    try {
      HttpURLConnection connection = open(operation, body);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
      status = connection.getResponseCode();
      response = Connections.readBody(connection);
    } catch (IOException e) {
      ClientException failure = unreachable(e);
      if (!hasResponded) {
        throw failure;
      }
      throw new TransientFailure(failure, !failure.wasSent());
    }
    if (status == OK) {
      hasResponded = true;
      return response;
    }
    throw toFailure(operation, status, response);
  }

  private HttpURLConnection open(String operation, byte[] body) throws IOException {
    HttpURLConnection connection =
        Connections.open(target.endpoint().resolve("/"), target.trust(), readTimeout);
    connection.setRequestMethod("POST");
    connection.setDoOutput(true);
    if (closesConnections) {
      connection.setRequestProperty("Connection", "close");
    }
    // Otherwise the JDK silently resends a request whose connection is lost.
    connection.setFixedLengthStreamingMode(body.length);
    String amzTarget = operation.indexOf('.') < 0 ? SERVICE + operation : operation;
    Connections.sign(connection, amzTarget, signer.sign(amzTarget, body), signer.sessionToken());
    return connection;
  }

  private ClientException unreachable(IOException e) {
    String reason =
        switch (e) {
          case UnknownHostException _ -> "unknown host " + target.endpoint().getHost();
          case SSLException secure -> Trust.reason(secure);
          case ConnectException _ -> "connection refused";
          default -> String.valueOf(e.getMessage());
        };
    String message = "cannot reach a server at " + target.endpoint() + " (" + reason + ")";
    return e instanceof ConnectException || e instanceof UnknownHostException
        ? ClientException.notSent(message)
        : new ClientException(
            ClientException.UNREACHABLE, message, 0, e instanceof SocketTimeoutException);
  }

  /// Converts an error response to a failure.
  private ClientException toFailure(String operation, int status, byte[] response)
      throws TransientFailure {
    String code = "";
    String message = "";
    try {
      Map<String, AttributeValue> members = members(response);
      String type = text(members, "__type");
      code = type.substring(type.indexOf('#') + 1);
      message = text(members, "message") + text(members, "Message");
    } catch (ClientException _) {
      // The response is not JSON, so report only its status.
    }
    hasResponded |= !code.isEmpty();
    if (message.isEmpty() && code.equals("UnknownOperationException")) {
      String name = operation.substring(operation.indexOf('.') + 1);
      message = target.endpoint() + " runs a release that does not support " + name;
    }
    String reason = message.isEmpty() ? code : message;
    ClientException failure =
        new ClientException(
            code.isEmpty() ? ClientException.UNREACHABLE : code,
            code.isEmpty()
                ? target.endpoint() + " returned HTTP " + status + "; is this a DynamoDB endpoint?"
                : reason,
            status,
            false);
    if (failure.isThrottled()) {
      throw new TransientFailure(failure, true);
    }
    if (status >= SERVER_ERROR) {
      throw new TransientFailure(failure, false);
    }
    return failure;
  }

  private Map<String, AttributeValue> members(byte[] response) throws ClientException {
    try {
      if (JsonText.parse(response) instanceof AttributeValue.M(var members)) {
        return members;
      }
    } catch (SyntaxException _) {
      // Falls through to the error below.
    }
    throw new ClientException(
        ClientException.UNREACHABLE,
        target.endpoint() + " did not return a valid DynamoDB response");
  }

  private static String text(Map<String, AttributeValue> members, String name) {
    return members.get(name) instanceof AttributeValue.S(var text) ? text : "";
  }

  /// A transient failure, which may be retried.
  private static final class TransientFailure extends Exception {
    private static final long serialVersionUID = 1L;

    final ClientException failure;

    /// Whether the request certainly had no effect.
    final boolean wasRejected;

    TransientFailure(ClientException failure, boolean wasRejected) {
      super(failure.getMessage(), null, false, false);
      this.failure = failure;
      this.wasRejected = wasRejected;
    }
  }
}
