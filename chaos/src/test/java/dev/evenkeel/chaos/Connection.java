package dev.evenkeel.chaos;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/// A keep-alive HTTP connection that carries one request at a time. It is deliberately minimal,
/// because automatic retries would hide the failures that the tests look for.
final class Connection implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Set<String> STREAM_OPERATIONS =
      Set.of("ListStreams", "DescribeStream", "GetShardIterator", "GetRecords");
  private static final Set<String> ADMIN_OPERATIONS =
      Set.of(
          "ListPartitions",
          "SplitPartition",
          "StartScrub",
          "DescribeScrub",
          "ListNodes",
          "DrainNode",
          "DecommissionNode",
          "ListJobs",
          "DescribeSafeToStop",
          "DescribeUpgrade",
          "ListAlarms",
          "SilenceAlarm",
          "DescribeCanaries",
          "SetSetting",
          "FinalizeUpgrade");
  private static final Set<String> SCALING_OPERATIONS =
      Set.of(
          "RegisterScalableTarget",
          "DescribeScalableTargets",
          "PutScalingPolicy",
          "DescribeScalingPolicies");
  private static final String AUTHORIZATION =
      "AWS4-HMAC-SHA256 Credential=chaos/20260101/local/%s/aws4_request,"
          + " SignedHeaders=host;x-amz-date, Signature="
          + "0".repeat(64);

  private final Socket socket;
  private final InputStream in;
  private boolean closing;
  private long sentAt = Long.MAX_VALUE;

  private Connection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  static Connection open(int port) throws IOException {
    return open(ProcessNetwork.LOCAL, port, TIMEOUT);
  }

  /// @param timeout the timeout for connecting and for each response
  static Connection open(ProcessNetwork place, int port, Duration timeout) throws IOException {
    Socket socket = place.socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout((int) timeout.toMillis());
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), (int) timeout.toMillis());
      return new Connection(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  static Connection open(ProcessNetwork place, int port) throws IOException {
    return open(place, port, TIMEOUT);
  }

  /// Sends a GET request.
  Response get(String path) throws IOException {
    String head = String.join("\r\n", "GET " + path + " HTTP/1.1", "Host: localhost", "", "");
    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    return receive();
  }

  /// Sends a request and waits for the response.
  ///
  /// @throws TruncatedResponseException if the response was truncated
  /// @throws IOException if there was no response
  Response call(String operation, String body) throws IOException {
    send(operation, body);
    return receive();
  }

  void send(String operation, String body) throws IOException {
    send(operation, body.getBytes(StandardCharsets.UTF_8));
  }

  void send(String operation, byte[] payload) throws IOException {
    boolean isScaling = SCALING_OPERATIONS.contains(operation);

    String head =
        String.join(
            "\r\n",
            "POST / HTTP/1.1",
            "Host: localhost",
            "Content-Type: application/x-amz-json-" + (isScaling ? "1.1" : "1.0"),
            "X-Amz-Target: " + service(operation) + "." + operation,
            "X-Amz-Date: 20260101T000000Z",
            "Authorization: "
                + AUTHORIZATION.formatted(isScaling ? "application-autoscaling" : "dynamodb"),
            "Content-Length: " + payload.length,
            "",
            "");
    sentAt = Long.MAX_VALUE;
    OutputStream out = new BufferedOutputStream(socket.getOutputStream());
    out.write(head.getBytes(StandardCharsets.US_ASCII));
    out.write(payload);
    out.flush();
    sentAt = System.nanoTime();
  }

  /// Returns when the last request was sent, or `Long.MAX_VALUE` if it was not sent completely.
  long sentAt() {
    return sentAt;
  }

  private static String service(String operation) {
    if (ADMIN_OPERATIONS.contains(operation)) {
      return "EvenkeelAdmin_1";
    }
    if (SCALING_OPERATIONS.contains(operation)) {
      return "AnyScaleFrontendService";
    }
    return STREAM_OPERATIONS.contains(operation) ? "DynamoDBStreams_20120810" : "DynamoDB_20120810";
  }

  Response receive() throws IOException {
    in.mark(1);
    if (in.read() < 0) {
      throw new EOFException("the connection was closed without an answer");
    }
    in.reset();
    try {
      int status = Integer.parseInt(line().split(" ", 3)[1]);
      int length = contentLength();
      byte[] body = in.readNBytes(length);
      if (body.length < length) {
        throw new EOFException("the answer ended within its body");
      }
      return new Response(status, new String(body, StandardCharsets.UTF_8));
    } catch (IOException | NumberFormatException e) {
      throw new TruncatedResponseException(e);
    }
  }

  /// Whether the server has sent `Connection: close`.
  boolean isClosing() {
    return closing;
  }

  private int contentLength() throws IOException {
    int length = 0;
    for (String line = line(); !line.isEmpty(); line = line()) {
      String header = line.toLowerCase(Locale.ROOT);
      if (header.startsWith("content-length:")) {
        length = Integer.parseInt(header.substring(header.indexOf(':') + 1).strip());
      }
      closing |= header.startsWith("connection:") && header.endsWith("close");
    }
    return length;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new EOFException("the answer ended within its head");
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Thrown when a response is truncated.
  static final class TruncatedResponseException extends IOException {
    private static final long serialVersionUID = 1;

    TruncatedResponseException(Exception cause) {
      super("the answer was cut", cause);
    }
  }
}
