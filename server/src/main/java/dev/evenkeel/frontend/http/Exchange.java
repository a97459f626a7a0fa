package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.OperationMeter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.AsciiString;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// One request and its response. It is owned by the connection's event loop until it is dispatched,
/// then by the thread that responds (exactly once), and then by the loop again.
final class Exchange extends MeteredRequest implements Caller, ResponseBudget {
  private static final System.Logger LOG = System.getLogger(Exchange.class.getName());

  /// Read-only operations detect a memory shortage earlier and return a retryable error instead.
  private static final String OUT_OF_MEMORY =
      "The request was executed, but there is not enough memory for its response";

  private static final AtomicLongFieldUpdater<Exchange> HELD =
      AtomicLongFieldUpdater.newUpdater(Exchange.class, "held");

  private static final AsciiString TRACEPARENT = AsciiString.cached("traceparent");
  private static final AsciiString AMAZON_TRACE = AsciiString.cached("x-amzn-trace-id");
  private static final AsciiString RACE_TAG = AsciiString.cached("x-evenkeel-action");

  /// The value of `held` after the memory has been released.
  private static final long RELEASED = -1;

  /// The minimum size at which a response is compressed, if the client accepts it.
  private static final int COMPRESSED_BYTES_MIN = 4 * 1024 + 1;

  /// The minimum size at which compression is offloaded from the event loop.
  private static final int OFFLOAD_BYTES_MIN = 16 * 1024;

  private final Connection connection;
  private final boolean bodyless;
  private final @Nullable String acceptEncoding;
  private final @Nullable String traceHeader;
  private final @Nullable String raceTag;

  /// Whether the response carries CORS headers.
  private boolean corsAllowed;

  private boolean keepAlive;
  private boolean isWritten;

  /// Whether the client is waiting for `100 Continue` before sending the body.
  private boolean continueOwed;

  private byte[] mediaType;
  private Origin origin;
  private @Nullable Preflight preflight;
  private @Nullable String headers;
  private ContentCoding coding = ContentCoding.IDENTITY;
  private @Nullable OperationMeter meter;
  private long startNanos;
  private int bodyBytesReserved;

  /// The bytes that the response has reserved from [ConnectionBudget]; 0 for a small response.
  private volatile long held;

  /// The CRC32 of the response body. Computed by the responding thread to keep the event loop free.
  private long crc;

  /// Null until the response is set, which any thread may do.
  private @Nullable Response response;

  /// Whether the event loop has taken ownership of the response. Only then may it read the fields
  /// that the responding thread wrote.
  private boolean ready;

  private FairQueues.@Nullable Request queued;
  private @Nullable Exchange next;

  /// The headers and method that a CORS preflight requested.
  record Preflight(@Nullable String headers, @Nullable String method) {}

  Exchange(Connection connection, HttpRequest request) {
    this.connection = connection;
    HttpHeaders headers = request.headers();
    origin = connection.origin(headers);
    bodyless = request.method().equals(HttpMethod.HEAD);
    acceptEncoding = headers.get(HttpHeaderNames.ACCEPT_ENCODING);
    @Nullable String parent = headers.get(TRACEPARENT);
    traceHeader = parent == null ? headers.get(AMAZON_TRACE) : parent;
    raceTag = headers.get(RACE_TAG);
    corsAllowed = headers.contains(HttpHeaderNames.ORIGIN);
    mediaType = MediaTypes.forResponse(headers.get(HttpHeaderNames.CONTENT_TYPE));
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
  public void accept(Response result) {
    if (response != null) {
      throw new IllegalStateException("request already has a response");
    }
    Response toSend = reserve(result.content().allocatedBytes()) ? result : failure(OUT_OF_MEMORY);
    if (toSend.length() >= COMPRESSED_BYTES_MIN && acceptEncoding != null && connection.isOpen()) {
      coding = ContentCoding.of(acceptEncoding);
    }
    if (coding == ContentCoding.IDENTITY) {
      complete(toSend);
    } else if (toSend.length() < OFFLOAD_BYTES_MIN) {
      complete(compressed(toSend));
    } else {
      offload(() -> complete(compressed(toSend)));
    }
  }

  @Override
  public void offload(Runnable work) {
    connection.loop().service().offloadExecutor().execute(work);
  }

  @Override
  public Origin origin() {
    return origin;
  }

  @Override
  public @Nullable String raceTag() {
    return raceTag;
  }

  void setPrincipal(Principal principal) {
    origin = origin.as(principal);
  }

  void setMediaType(byte[] type) {
    mediaType = type;
  }

  @Override
  public MeteredRequest metered() {
    return this;
  }

  @Override
  public String id() {
    return connection.loop().writer().requestId(isWritten);
  }

  @Override
  public @Nullable String traceHeader() {
    return traceHeader;
  }

  /// Sets the request whose queue is notified of the response.
  void setQueued(FairQueues.Request request) {
    queued = request;
  }

  void setWritten() {
    isWritten = true;
  }

  @Override
  public boolean hasDisconnected() {
    return connection.isClientClosed();
  }

  /// Completes the exchange with a response from the endpoint itself. May be called from any
  /// thread.
  void respond(int status, byte[] type, byte[] body) {
    mediaType = type;
    accept(new Response(status, body, body.length, ""));
  }

  /// Responds to a CORS preflight by allowing what it requested.
  void allowPreflight(Preflight requested) {
    preflight = requested;
    respond(200, MediaTypes.TEXT, new byte[0]);
  }

  /// Sets additional response headers, separated by CRLF.
  void setHeaders(String lines) {
    headers = lines;
  }

  private void complete(Response result) {
    holdNoMoreThan(result.content().allocatedBytes());
    crc = crcOf(result.content());
    response = result;
    EventLoopState loop = connection.loop();
    if (connection.isReading() && loop.isCurrent()) {
      connection.onResponseReady(this);
    } else {
      loop.push(this);
    }
  }

  private static long crcOf(ResponseBuffer body) {
    CRC32 crc = new CRC32();
    for (int i = 0; i < body.arrays(); i++) {
      crc.update(body.array(i), 0, body.lengthOf(i));
    }
    return crc.getValue();
  }

  private Response compressed(Response result) {
    try {
      return new Response(result.status(), coding.encode(result.content()), result.error());
    } catch (RuntimeException | Error error) {
      LOG.log(System.Logger.Level.ERROR, "failed to compress a response", error);
      coding = ContentCoding.IDENTITY;
      return failure("Internal server error");
    }
  }

  private Response failure(String message) {
    mediaType = MediaTypes.AMZ_JSON;
    return connection.loop().service().backend().dispatcher().error(ApiException.internal(message));
  }

  @Override
  public ResponseBudget budget() {
    return this;
  }

  @Override
  public boolean reserve(long bytes) {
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
      if (!connection.memory().tryReserve(more)) {
        return false;
      }
      if (HELD.compareAndSet(this, before, bytes)) {
        return true;
      }
      connection.memory().release(more);
    }
  }

  /// Shrinks the response's reservation to at most `bytes`.
  void holdNoMoreThan(long bytes) {
    if (held > bytes) {
      long before = HELD.getAndAccumulate(this, bytes, Math::min);
      connection.memory().release(Math.max(0, before - bytes));
    }
  }

  /// Releases the response's memory for good, after it has been sent or abandoned.
  void release() {
    long before = HELD.getAndSet(this, RELEASED);
    if (before > 0) {
      connection.memory().release(before);
    }
  }

  /// Releases the request body's memory and, if there is a response, records the request's metrics.
  void finish() {
    connection.loop().service().bodies().release(bodyBytesReserved);
    if (meter != null && response != null) {
      long nanos = connection.loop().nanos() - startNanos;
      meter.finished(nanos, response.error());
      count(nanos, response.status(), response.error());
    }
  }

  /// Records how many bytes the body has already reserved from [EndpointContext#bodies].
  void setBodyBytesReserved(int bytes) {
    bodyBytesReserved = bytes;
  }

  /// Reserves more body memory until the request finishes. Returns false if none is available.
  boolean holdBody(int bytes) {
    if (bytes > BodyBuffer.SMALL_BYTES) {
      if (!connection.loop().service().bodies().tryReserve(bytes)) {
        return false;
      }
      bodyBytesReserved += bytes;
    }
    return true;
  }

  boolean hasResponse() {
    return response != null;
  }

  void setReady() {
    if (queued != null) {
      connection.loop().queues().finish(queued, response == null || response.status() >= 500);
      queued = null;
    }
    ready = true;
  }

  /// Returns the response once the event loop has taken ownership of it, otherwise null.
  @Nullable Response readyResponse() {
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
