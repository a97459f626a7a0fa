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

/// One request of a connection and its answer. Belongs to the connection's loop until it is
/// dispatched; then to whoever replies, once; then to the loop again.
final class Exchange implements Caller, AnswerRoom {
  private static final System.Logger LOG = System.getLogger(Exchange.class.getName());

  /// An operation that only reads finds out earlier, and says that it can be tried again.
  private static final String NO_ROOM =
      "The request was carried out, but there is no memory for its answer now";

  private static final AtomicLongFieldUpdater<Exchange> HELD =
      AtomicLongFieldUpdater.newUpdater(Exchange.class, "held");

  /// In the place of what is held, when that was given back.
  private static final long RELEASED = -1;

  /// From this size on an answer is compressed when the client allows.
  private static final int COMPRESSED_BYTES_MIN = 4 * 1024 + 1;

  /// From this size on it is compressed aside, not on the loop.
  private static final int COMPRESSED_ASIDE_BYTES_MIN = 64 * 1024;

  private final Connection connection;
  private final boolean bodyless;
  private final @Nullable String acceptEncoding;

  /// Whether the response carries CORS headers.
  private boolean corsAllowed;

  private boolean keepAlive;

  /// The client waits for `100 Continue` before it sends the body.
  private boolean continueOwed;

  private byte[] mediaType;
  private @Nullable Preflight preflight;
  private @Nullable String headers;
  private ContentCoding coding = ContentCoding.IDENTITY;
  private @Nullable OperationMeter meter;
  private long startNanos;
  private int memoryTaken;

  /// What the answer holds of [AnswerMemory]: 0 for a small one.
  private volatile long held;

  /// Of the answer's body. Whoever replies counts it, not the loop, for which others wait.
  private long crc;

  /// Null until the reply, which any thread may write.
  private @Nullable Response response;

  /// The loop has taken the reply over. Only then may it look at what the replier wrote.
  private boolean ready;

  private @Nullable Exchange next;

  /// What a CORS preflight asked for, to be granted.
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

  /// From here on the exchange counts as a request of that operation.
  void start(OperationMeter operation, long nanos) {
    meter = operation;
    startNanos = nanos;
    operation.started();
  }

  /// The answer of an operation, from any thread.
  @Override
  public void accept(Response reply) {
    if (response != null) {
      throw new IllegalStateException("a request was answered twice");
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

  /// An answer of the endpoint itself, from any thread.
  void answer(int status, byte[] type, byte[] body) {
    mediaType = type;
    accept(new Response(status, body, body.length, ""));
  }

  /// Grants a preflight.
  void grant(Preflight asked) {
    preflight = asked;
    answer(200, MediaTypes.TEXT, new byte[0]);
  }

  /// Lines that the head of the answer has besides its own, with CRLF between them.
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
      LOG.log(System.Logger.Level.ERROR, "an answer could not be compressed", fault);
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

  /// The same for an answer of any size.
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

  /// Gives back what the answer holds beyond that.
  void holdNoMoreThan(long bytes) {
    if (held > bytes) {
      long before = HELD.getAndAccumulate(this, bytes, Math::min);
      connection.memory().giveBack(Math.max(0, before - bytes));
    }
  }

  /// The answer was sent, or nobody wants it any more: it holds nothing from now on.
  void release() {
    long before = HELD.getAndSet(this, RELEASED);
    if (before > 0) {
      connection.memory().giveBack(before);
    }
  }

  /// Gives back what the request held and counts it as finished, once it has its answer.
  void finish() {
    connection.loop().service().bodies().giveBack(memoryTaken);
    if (meter != null && response != null) {
      meter.finished(connection.loop().nanos() - startNanos, response.error());
    }
  }

  /// The body takes that much of [Service#bodies] already.
  void setMemoryTaken(int bytes) {
    memoryTaken = bytes;
  }

  /// Takes more of it until the request is finished; false when there is none.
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

  /// The reply once the loop has taken it over, else null.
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

  /// The answer has no body whatever its length says (HEAD).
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
