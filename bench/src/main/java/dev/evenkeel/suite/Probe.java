package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sends individual requests over a plain socket.
final class Probe {
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)\r\n");
  private static final int TIMEOUT_MILLIS = 10_000;

  private Probe() {}

  /// Returns an unused port.
  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /// Whether the endpoint responds to a request successfully.
  static boolean responds(int port) {
    try {
      return new String(exchange(port, "ListTables", "{}"), ISO_8859_1).startsWith("HTTP/1.1 200");
    } catch (IOException _) {
      return false;
    }
  }

  /// Whether a load balancer would send requests to the endpoint.
  static boolean isReady(int port) {
    try (Socket socket = new Socket()) {
      connect(socket, port);
      socket
          .getOutputStream()
          .write("GET /health/ready HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(ISO_8859_1));
      return new String(response(socket.getInputStream()), ISO_8859_1).startsWith("HTTP/1.1 200");
    } catch (IOException _) {
      return false;
    }
  }

  /// Sends one request on a new connection and returns the complete response in wire format.
  static byte[] exchange(int port, String operation, String body) throws IOException {
    try (Socket socket = new Socket()) {
      connect(socket, port);
      return exchange(socket, operation, body);
    }
  }

  /// Connects to a local server, with connect and read timeouts.
  static void connect(Socket socket, int port) throws IOException {
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
  }

  /// Sends one request on a reusable connection.
  static byte[] exchange(Socket socket, String operation, String body) throws IOException {
    String request = request(socket.getPort(), operation, body);
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return response(socket.getInputStream());
  }

  static String request(int port, String operation, String body) {
    return "POST / HTTP/1.1\r\nHost: 127.0.0.1:"
        + port
        + "\r\nContent-Type: application/x-amz-json-1.0\r\nX-Amz-Target: "
        + (operation.contains(".") ? operation : "DynamoDB_20120810." + operation)
        + "\r\nX-Amz-Date: 20260101T000000Z\r\nAuthorization: AWS4-HMAC-SHA256 "
        + "Credential=evenkeelbench/20260101/local/dynamodb/aws4_request, "
        + "SignedHeaders=content-type;host;x-amz-date;x-amz-target, Signature="
        + "0".repeat(64)
        + "\r\nContent-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private static byte[] response(InputStream in) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int size = Integer.MAX_VALUE;
    while (bytes.size() < size) {
      byte[] chunk = new byte[8_192];
      int count = in.read(chunk);
      if (count < 0) {
        throw new IOException("connection closed within a response");
      }
      bytes.write(chunk, 0, count);
      size = size(bytes.toString(ISO_8859_1));
    }
    return bytes.toByteArray();
  }

  private static int size(String start) {
    int end = start.indexOf("\r\n\r\n");
    Matcher length = LENGTH.matcher(start);
    return end >= 0 && length.find()
        ? end + 4 + Integer.parseInt(length.group(1))
        : Integer.MAX_VALUE;
  }
}
