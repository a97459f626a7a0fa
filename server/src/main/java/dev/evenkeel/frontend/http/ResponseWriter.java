package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Writes responses, putting a small one into a single buffer. Confined to one event loop, so it
/// can reuse its scratch space.
///
/// A failed write closes the channel automatically.
@SuppressWarnings("FutureReturnValueIgnored")
final class ResponseWriter {
  private static final int HEAD_BYTES = 512;
  private static final int DIGITS_MAX = 20;
  private static final int OK = 200;

  /// As on AWS, the response to an oversized request has neither a body nor a content type.
  static final int TOO_LARGE = 413;

  private static final int UNAVAILABLE = 503;

  /// SDKs otherwise use up their retries within 200 ms, which is shorter than an election or a
  /// start. The value is in milliseconds.
  private static final byte[] RETRY_AFTER = ascii("\r\nx-amz-retry-after: 1000");

  private static final byte[] STATUS_OK = ascii("HTTP/1.1 200 OK\r\nServer: Server\r\nDate: ");
  private static final byte[] AFTER_STATUS = ascii("\r\nServer: Server\r\nDate: ");
  private static final byte[] CONTENT_TYPE = ascii("\r\nContent-Type: ");
  private static final byte[] CONTENT_LENGTH = ascii("\r\nContent-Length: ");
  private static final byte[] KEEP_ALIVE = ascii("\r\nConnection: keep-alive");
  private static final byte[] CLOSE = ascii("\r\nConnection: close");
  private static final byte[] REQUEST_ID = ascii("\r\nx-amzn-RequestId: ");
  private static final byte[] CRC = ascii("\r\nx-amz-crc32: ");
  private static final byte[] ENCODING = ascii("\r\nContent-Encoding: ");
  private static final byte[] END = ascii("\r\n\r\n");
  private static final byte[] CONTINUE = ascii("HTTP/1.1 100 Continue\r\n\r\n");
  private static final byte[] ALLOW_ORIGIN = ascii("\r\nAccess-Control-Allow-Origin: *");
  private static final byte[] EXPOSE =
      ascii(
          "\r\nAccess-Control-Expose-Headers: x-amzn-RequestId,x-amzn-ErrorType,x-amzn-ErrorMessage,"
              + "x-amz-crc32,Date");
  private static final byte[] ALLOW_HEADERS = ascii("\r\nAccess-Control-Allow-Headers: ");
  private static final byte[] ALLOW_METHODS = ascii("\r\nAccess-Control-Allow-Methods: ");
  private static final byte[] MAX_AGE = ascii("\r\nAccess-Control-Max-Age: 172800");

  private final RequestIds ids;
  private final HttpMetrics metrics;
  private byte[] date = {};
  private byte[] head = new byte[HEAD_BYTES];
  private int length;

  /// Where the last request ID is in `head`.
  private int idOffset;

  ResponseWriter(RequestIds ids, HttpMetrics metrics) {
    this.ids = ids;
    this.metrics = metrics;
  }

  void setDate(String text) {
    date = ascii(text);
  }

  /// Writes all but the last part of a response. A small response has one part. A large one has a
  /// head, followed by a body that is streamed as the client reads it.
  ///
  /// @param isBackedUp whether earlier responses are still waiting for the client to read them
  /// @return the last part, for the connection to write
  Object write(
      ChannelHandlerContext context,
      Exchange exchange,
      ResponseBuffer body,
      int status,
      boolean isBackedUp) {
    head(exchange, body, status);
    boolean isStreamed =
        !exchange.isBodyless() && (isBackedUp || body.length() > ResponseBudget.FREE_BYTES);
    int bodyBytes = isStreamed || exchange.isBodyless() ? 0 : body.length();
    ByteBuf buffer = context.alloc().ioBuffer(length + bodyBytes, length + bodyBytes);
    buffer.writeBytes(head, 0, length).writeBytes(body.array(0), 0, bodyBytes);
    metrics.sentBytes.add(buffer.readableBytes());
    if (isStreamed) {
      metrics.sentBytes.add(body.length());
      context.write(buffer, context.voidPromise());
      return new ResponseRegion(exchange, body);
    }
    body.release(0);
    exchange.release();
    return buffer;
  }

  /// Returns the ID of the last response, or a new one for a request whose client has disconnected.
  String requestId(boolean isWritten) {
    if (!isWritten) {
      ids.next(head, idOffset);
    }
    return new String(head, idOffset, RequestIds.CHARS, StandardCharsets.US_ASCII);
  }

  private void head(Exchange exchange, ResponseBuffer body, int status) {
    length = 0;
    status(status);
    append(date);
    if (status != TOO_LARGE || body.length() > 0) {
      append(CONTENT_TYPE);
      append(exchange.mediaType());
    }
    append(exchange.isKeepAlive() ? KEEP_ALIVE : CLOSE);
    append(REQUEST_ID);
    reserve(RequestIds.CHARS);
    idOffset = length;
    exchange.setWritten();
    ids.next(head, length);
    length += RequestIds.CHARS;
    if (exchange.coding() != ContentCoding.IDENTITY) {
      append(ENCODING);
      append(exchange.coding().wireName());
    }
    if (exchange.isCorsAllowed()) {
      crossOrigin(exchange.preflight());
    }
    if (status == UNAVAILABLE) {
      append(RETRY_AFTER);
    }
    if (exchange.headers() != null) {
      append(ascii("\r\n" + exchange.headers()));
    }
    append(CRC);
    append(exchange.crc());
    append(CONTENT_LENGTH);
    append(body.length());
    append(END);
  }

  /// Returns a `100 Continue` response.
  static ByteBuf continueResponse() {
    return Unpooled.wrappedBuffer(CONTINUE);
  }

  private void status(int status) {
    if (status == OK) {
      append(STATUS_OK);
      return;
    }
    append(ascii("HTTP/1.1 " + status + " " + HttpResponseStatus.valueOf(status).reasonPhrase()));
    append(AFTER_STATUS);
  }

  private void crossOrigin(Exchange.@Nullable Preflight preflight) {
    append(ALLOW_ORIGIN);
    if (preflight == null) {
      append(EXPOSE);
      return;
    }
    if (preflight.headers() != null) {
      append(ALLOW_HEADERS);
      append(preflight.headers().getBytes(StandardCharsets.ISO_8859_1));
    }
    if (preflight.method() != null) {
      append(ALLOW_METHODS);
      append(preflight.method().getBytes(StandardCharsets.ISO_8859_1));
    }
    append(MAX_AGE);
  }

  private void append(byte[] bytes) {
    reserve(bytes.length);
    System.arraycopy(bytes, 0, head, length, bytes.length);
    length += bytes.length;
  }

  /// Appends a non-negative number in decimal.
  private void append(long number) {
    reserve(DIGITS_MAX);
    int digits = 1;
    for (long rest = number / 10; rest > 0; rest /= 10) {
      digits++;
    }
    long rest = number;
    for (int at = length + digits - 1; at >= length; at--) {
      head[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    length += digits;
  }

  private void reserve(int bytes) {
    if (length + bytes > head.length) {
      head = Arrays.copyOf(head, Math.max(length + bytes, 2 * head.length));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
