package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Response;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import org.jspecify.annotations.Nullable;

/// Assembles a connection's requests from the decoder's output, enforcing size limits.
final class RequestAggregator {
  private static final int BAD_REQUEST = 400;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int URI_TOO_LONG = 414;
  private static final int EXPECTATION_FAILED = 417;
  private static final int HEADERS_TOO_LARGE = 431;
  private static final int NOT_IMPLEMENTED = 501;
  private static final int VERSION_NOT_SUPPORTED = 505;
  private static final byte[] NO_BODY = {};

  private final Connection connection;
  private final EventLoopState loop;

  /// The request being received. These three fields are either all set or all null.
  private @Nullable Exchange exchange;

  private @Nullable HttpRequest head;
  private @Nullable BodyBuffer body;

  RequestAggregator(Connection connection, EventLoopState loop) {
    this.connection = connection;
    this.loop = loop;
  }

  /// Handles a request head, which may have failed to decode.
  void begin(HttpRequest request) {
    Exchange started = new Exchange(connection, request);
    connection.enqueue(started);
    if (request.decoderResult().isFailure()) {
      malformed(started, request.decoderResult().cause());
      return;
    }
    connection.onHeadReceived();
    int rejection = rejectionStatus(request);
    long declaredLength = contentLength(request.headers());
    HttpLimits limits = loop.service().options().limits();
    if (rejection != 0) {
      loop.service().metrics().malformed.increment();
      reject(started, rejection);
    } else if (declaredLength > limits.bodyBytesMax()) {
      reject(started, ResponseWriter.TOO_LARGE);
    } else if (handleExpect(started, request)) {
      exchange = started;
      head = request;
      body = new BodyBuffer(declaredLength, limits.bodyBytesMax(), loop.service().bodies());
    }
  }

  /// Validates a decoded head. Returns the HTTP status to reject it with, or 0 if it is valid.
  private static int rejectionStatus(HttpRequest request) {
    HttpVersion version = request.protocolVersion();
    HttpHeaders headers = request.headers();
    if (version.majorVersion() != 1) {
      return VERSION_NOT_SUPPORTED;
    }
    int hosts = headers.getAll(HttpHeaderNames.HOST).size();
    if (hosts > 1 || (hosts == 0 && version.equals(HttpVersion.HTTP_1_1))) {
      return BAD_REQUEST;
    }
    String transfer = headers.get(HttpHeaderNames.TRANSFER_ENCODING);
    boolean known = transfer == null || HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(transfer);
    return known ? 0 : NOT_IMPLEMENTED;
  }

  /// Handles a chunk of the body, which may be the last.
  void content(HttpContent content) {
    Exchange current = exchange;
    BodyBuffer buffer = body;
    HttpRequest request = head;
    if (current == null || buffer == null || request == null) {
      return;
    }
    if (content.decoderResult().isFailure()) {
      malformed(current, content.decoderResult().cause());
      return;
    }
    loop.service().metrics().receivedBytes.add(content.content().readableBytes());
    BodyBuffer.Outcome outcome = buffer.append(content.content());
    current.setBodyBytesReserved(buffer.reservedBytes());
    switch (outcome) {
      case TOO_LARGE -> reject(current, ResponseWriter.TOO_LARGE);
      case NO_MEMORY -> reject(current, RequestDecompressor.busy());
      case APPENDED -> {
        if (content instanceof LastHttpContent) {
          complete(current, request, buffer);
        }
      }
    }
  }

  private void complete(Exchange current, HttpRequest request, BodyBuffer buffer) {
    reset();
    connection.onReceived();
    current.setContinueOwed(false);
    if (!current.isKeepAlive()) {
      connection.endInput();
    }
    loop.routes().serve(current, request, buffer.toArray());
    connection.pauseWhenFull();
  }

  /// Handles the `Expect` header. Returns false if the request was rejected.
  private boolean handleExpect(Exchange started, HttpRequest request) {
    String expectation = request.headers().get(HttpHeaderNames.EXPECT);
    if (expectation == null || !request.protocolVersion().equals(HttpVersion.HTTP_1_1)) {
      return true;
    }
    if (!HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expectation)) {
      reject(started, EXPECTATION_FAILED);
      return false;
    }
    started.setContinueOwed(true);
    connection.continueFirst();
    return true;
  }

  /// Responds with 408 because the client was too slow to send its request.
  void onTimeout() {
    Exchange current = exchange;
    if (current == null) {
      current = new Exchange(connection, placeholderRequest());
      connection.enqueue(current);
    }
    reject(current, REQUEST_TIMEOUT);
  }

  private void malformed(Exchange current, Throwable cause) {
    loop.service().metrics().malformed.increment();
    if (cause instanceof TooLongHttpLineException) {
      reject(current, URI_TOO_LONG);
    } else if (cause instanceof TooLongHttpHeaderException) {
      reject(current, HEADERS_TOO_LARGE);
    } else {
      reject(current, BAD_REQUEST);
    }
  }

  /// Queues an error response after the earlier responses, and ignores further input from this
  /// client.
  private void reject(Exchange current, int status) {
    reject(current, new Response(status, NO_BODY, 0, ""));
  }

  private void reject(Exchange current, ApiException error) {
    reject(current, loop.service().backend().dispatcher().error(error));
  }

  private void reject(Exchange current, Response response) {
    reset();
    current.setClose();
    current.setContinueOwed(false);
    connection.endInput();
    current.accept(response);
  }

  /// Discards a partially received request that will never be completed.
  void abandon() {
    if (exchange != null) {
      exchange.finish();
    }
    reset();
  }

  /// Whether a head has been received but its body is still incomplete.
  boolean isIncomplete() {
    return exchange != null;
  }

  private void reset() {
    exchange = null;
    head = null;
    body = null;
  }

  /// Returns the Content-Length, or -1 if the header is absent. The decoder has already validated
  /// it.
  private static long contentLength(HttpHeaders headers) {
    String length = headers.get(HttpHeaderNames.CONTENT_LENGTH);
    return length == null ? -1 : Long.parseLong(length.strip());
  }

  private static HttpRequest placeholderRequest() {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/");
  }
}
