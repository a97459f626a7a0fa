package dev.evenkeel.http;

import dev.evenkeel.api.Caller;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.AnswerBytes;
import dev.evenkeel.api.wire.AnswerRoom;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.telemetry.OperationMeter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// One request and its response. It is owned by the connection's event loop until it is dispatched,
/// then by the thread that responds (exactly once), and then by the loop again.
final class Exchange implements Caller, AnswerRoom {
  private static final System.Logger LOG = System.getLogger(Exchange.class.getName());

  /// Read-only operations detect a memory shortage earlier and return a retryable error instead.
  private static final String NO_ROOM =
      "The request was executed, but there is not enough memory for its response";

  private static final AtomicLongFieldUpdater<Exchange> HELD =
      AtomicLongFieldUpdater.newUpdater(Exchange.class, "held");

  /// The value of `held` after the memory has been released.
  private static final long RELEASED = -1;

  /// The minimum size at which a response is compressed, if the client accepts it.
  private static final int COMPRESSED_BYTES_MIN = 4 * 1024 + 1;

  /// The minimum size at which compression is offloaded from the event loop.
  private static final int COMPRESSED_ASIDE_BYTES_MIN = 64 * 1024;

  private final Connection connection;
  private final boolean bodyless;
  private final @Nullable String acceptEncoding;

  /// Whether the response carries CORS headers.
  private boolean corsAllowed;

  private boolean keepAlive;

  /// Whether the client is waiting for `100 Continue` before sending the body.
  private boolean continueOwed;

  private byte[] mediaType;
  private @Nullable Preflight preflight;
  private @Nullable String headers;
  private ContentCoding coding = ContentCoding.IDENTITY;
  private @Nullable OperationMeter meter;
  private long startNanos;
  private int memoryTaken;

  /// The bytes that the response has reserved from [AnswerMemory]; 0 for a small response.
  private volatile long held;

  /// The CRC32 of the response body. Computed by the responding thread to keep the event loop free.
  private long crc;

  /// Null until the response is set, which any thread may do.
  private @Nullable Response response;

  /// Whether the event loop has taken ownership of the response. Only then may it read the fields
  /// that the responding thread wrote.
  private boolean ready;

  private @Nullable Exchange next;

  /// The headers and method that a CORS preflight requested.
  record Preflight(@Nullable String headers, @Nullable String method) {}

  Exchange(Connection connection, HttpRequest request) {
    this.connection = connection;
    HttpHeaders headers = request.headers();
    bodyless = request.method().equals(HttpMethod.HEAD);
    acceptEncoding = headers.get(HttpHeaderNames.ACCEPT_ENCODING);
    corsAllowed = headers.contains(HttpHeaderNames.ORIGIN);
    mediaType = MediaTypes.ofAnswer(headers.get(HttpHeaderNames.CONTENT_TYPE));
    keepAlive = HttpUtil.isKeepAlive(request);
  }

  Connection connection() {
    return connection;
  }

  /// Starts counting this exchange as a request of the given operation.
  void start(OperationMeter operation, long nanos) {
    meter = operation;
    startNanos = nanos;
    operation.started();
  }

  /// Completes the exchange with an operation's response. May be called from any thread.
  @Override
  public void accept(Response reply) {
    if (response != null) {
      throw new IllegalStateException("request already has a response");
    }
    Response kept = hold(reply.content().held()) ? reply : failure(NO_ROOM);
    if (kept.length() >= COMPRESSED_BYTES_MIN && acceptEncoding != null && connection.isOpen()) {
      coding = ContentCoding.of(acceptEncoding);
    }
    if (coding == ContentCoding.IDENTITY) {
      settle(kept);
    } else if (kept.length() < COMPRESSED_ASIDE_BYTES_MIN) {
      settle(compressed(kept));
    } else {
      connection.loop().service().aside().execute(() -> settle(compressed(kept)));
    }
  }

  @Override
  public boolean hasLeft() {
    return connection.isLeft();
  }

  /// Completes the exchange with a response from the endpoint itself. May be called from any
  /// thread.
  void answer(int status, byte[] type, byte[] body) {
    mediaType = type;
    accept(new Response(status, body, body.length, ""));
  }

  /// Responds to a CORS preflight by allowing what it requested.
  void grant(Preflight asked) {
    preflight = asked;
    answer(200, MediaTypes.TEXT, new byte[0]);
  }

  /// Sets additional response headers, separated by CRLF.
  void setHeaders(String lines) {
    headers = lines;
  }

  private void settle(Response reply) {
    holdNoMoreThan(reply.content().held());
    crc = crcOf(reply.content());
    response = reply;
    Loop loop = connection.loop();
    if (connection.isReading() && loop.isCurrent()) {
      connection.answered(this);
    } else {
      loop.push(this);
    }
  }

  private static long crcOf(AnswerBytes body) {
    CRC32 crc = new CRC32();
    for (int i = 0; i < body.arrays(); i++) {
      crc.update(body.array(i), 0, body.lengthOf(i));
    }
    return crc.getValue();
  }

  private Response compressed(Response reply) {
    try {
      return new Response(reply.status(), coding.encode(reply.content()), reply.error());
    } catch (RuntimeException | Error fault) {
      LOG.log(System.Logger.Level.ERROR, "failed to compress a response", fault);
      coding = ContentCoding.IDENTITY;
      return failure("Internal server error");
    }
  }

  private Response failure(String message) {
    mediaType = MediaTypes.AMZ_JSON;
    return connection.loop().service().backend().dispatcher().error(ApiException.internal(message));
  }

  @Override
  public AnswerRoom room() {
    return this;
  }

  @Override
  public boolean hold(long bytes) {
    return bytes <= FREE_BYTES || holdCounted(bytes);
  }

  /// Grows the response's reservation to `bytes`, even for a small response. Returns false on
  /// failure.
  boolean holdCounted(long bytes) {
    while (true) {
      long before = held;
      if (before == RELEASED) {
        return false;
      }
      long more = bytes - before;
      if (more <= 0) {
        return true;
      }
      if (!connection.memory().take(more)) {
        return false;
      }
      if (HELD.compareAndSet(this, before, bytes)) {
        return true;
      }
      connection.memory().giveBack(more);
    }
  }

  /// Shrinks the response's reservation to at most `bytes`.
  void holdNoMoreThan(long bytes) {
    if (held > bytes) {
      long before = HELD.getAndAccumulate(this, bytes, Math::min);
      connection.memory().giveBack(Math.max(0, before - bytes));
    }
  }

  /// Releases the response's memory for good, after it has been sent or abandoned.
  void release() {
    long before = HELD.getAndSet(this, RELEASED);
    if (before > 0) {
      connection.memory().giveBack(before);
    }
  }

  /// Releases the request body's memory and, if there is a response, records the request's metrics.
  void finish() {
    connection.loop().service().bodies().giveBack(memoryTaken);
    if (meter != null && response != null) {
      meter.finished(connection.loop().nanos() - startNanos, response.error());
    }
  }

  /// Records how many bytes the body has already reserved from [Service#bodies].
  void setMemoryTaken(int bytes) {
    memoryTaken = bytes;
  }

  /// Reserves more body memory until the request finishes. Returns false if none is available.
  boolean holdBody(int bytes) {
    if (bytes > BodyBuffer.SMALL_BYTES) {
      if (!connection.loop().service().bodies().take(bytes)) {
        return false;
      }
      memoryTaken += bytes;
    }
    return true;
  }

  boolean isAnswered() {
    return response != null;
  }

  void setReady() {
    ready = true;
  }

  /// Returns the response once the event loop has taken ownership of it, otherwise null.
  @Nullable Response reply() {
    return ready ? response : null;
  }

  long crc() {
    return crc;
  }

  byte[] mediaType() {
    return mediaType;
  }

  ContentCoding coding() {
    return coding;
  }

  @Nullable String headers() {
    return headers;
  }

  boolean isCorsAllowed() {
    return corsAllowed;
  }

  void denyCors() {
    corsAllowed = false;
  }

  @Nullable Preflight preflight() {
    return preflight;
  }

  /// Whether the response omits its body regardless of its length, as for a HEAD request.
  boolean isBodyless() {
    return bodyless;
  }

  boolean isKeepAlive() {
    return keepAlive;
  }

  void setClose() {
    keepAlive = false;
  }

  boolean isContinueOwed() {
    return continueOwed;
  }

  void setContinueOwed(boolean owed) {
    continueOwed = owed;
  }

  @Nullable Exchange next() {
    return next;
  }

  void setNext(@Nullable Exchange exchange) {
    next = exchange;
  }
}
