package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.function.IntSupplier;

/// A blocking connection to a local server, which receives responses without allocating. It
/// reconnects when necessary, but never retries a request. Not thread-safe.
final class Client implements AutoCloseable {
  private static final String LENGTH = "\r\ncontent-length: ";

  private final byte[] buffer = new byte[16_384];
  private final IntSupplier port;
  private Socket socket = new Socket();
  private int head;
  private int filled;

  /// @param port is evaluated for each request
  Client(IntSupplier port) {
    this.port = port;
  }

  /// @throws IOException unless the request succeeds completely
  void call(String operation, String body) throws IOException {
    try {
      int wanted = port.getAsInt();
      if (socket.isClosed() || socket.getPort() != wanted) {
        close();
        socket = new Socket();
        Probe.connect(socket, wanted);
      }
      socket.getOutputStream().write(Probe.request(wanted, operation, body).getBytes(ISO_8859_1));
      receive(socket.getInputStream());
    } catch (IOException e) {
      close();
      throw e;
    }
    if (after("http/1.1 200", head) < 0 || after("\"unprocesseditems\":{\"", filled) > 0) {
      throw new IOException(body());
    }
  }

  /// Returns as much of the latest response's body as fits in the buffer.
  String body() {
    return new String(buffer, head, filled - head, ISO_8859_1);
  }

  private void receive(InputStream in) throws IOException {
    filled = 0;
    head = -1;
    while (head < 0) {
      int count = in.read(buffer, filled, buffer.length - filled);
      if (count <= 0) {
        throw new EOFException("connection closed within a response");
      }
      filled += count;
      head = after("\r\n\r\n", filled);
    }
    int length = 0;
    for (int at = after(LENGTH, head); at > 0 && buffer[at] != '\r'; at++) {
      length = 10 * length + buffer[at] - '0';
    }
    filled += in.readNBytes(buffer, filled, Math.min(head + length, buffer.length) - filled);
    in.skipNBytes(head + length - filled);
  }

  /// Returns the position after the first occurrence of a lowercase text in any case, or -1.
  private int after(String text, int limit) {
    for (int start = 0; start + text.length() <= limit; start++) {
      int i = 0;
      while (i < text.length() && (buffer[start + i] | 0x20) == (text.charAt(i) | 0x20)) {
        i++;
      }
      if (i == text.length()) {
        return start + i;
      }
    }
    return -1;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is no longer needed.
    }
  }
}
