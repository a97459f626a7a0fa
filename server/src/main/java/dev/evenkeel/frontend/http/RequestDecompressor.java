package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.GzipMembers;
import dev.evenkeel.platform.memory.MemoryShortage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.zip.InflaterInputStream;

/// Decompresses request bodies according to their `Content-Encoding`. This runs off the event
/// loops, because a small body may expand to a large one. Concurrency is limited, because each body
/// may need the maximum amount of memory.
final class RequestDecompressor {
  private static final System.Logger LOG = System.getLogger(RequestDecompressor.class.getName());
  private static final int CONCURRENCY_MAX = 2;

  /// Limits nested encodings, to guard against decompression bombs.
  private static final int CODINGS_MAX = 2;

  private final int bytesMax;
  private final MemoryBound memory;
  private final Executor offloadExecutor;
  private final Semaphore permits = new Semaphore(CONCURRENCY_MAX);

  /// @param bytesMax the maximum size of a decompressed body
  RequestDecompressor(int bytesMax, MemoryBound memory, Executor offloadExecutor) {
    this.bytesMax = bytesMax;
    this.memory = memory;
    this.offloadExecutor = offloadExecutor;
  }

  /// Decompresses the body on another thread and passes the result to `done`.
  ///
  /// @param failed receives the error that DynamoDB would return: InternalServerError for an
  ///   unknown or corrupt encoding, or RequestEntityTooLarge if the result is too large
  void start(
      byte[] body, String contentEncoding, Consumer<byte[]> done, Consumer<ApiException> failed) {
    offloadExecutor.execute(() -> {
      byte[] decoded;
      try {
        decoded = decodeWithPermit(body, contentEncoding);
      } catch (ApiException error) {
        failed.accept(error);
        return;
      } catch (RuntimeException | Error error) {
        LOG.log(System.Logger.Level.ERROR, "failed to decompress a request body", error);
        failed.accept(ApiException.internal("Internal server error"));
        return;
      }
      done.accept(decoded);
    });
  }

  private byte[] decodeWithPermit(byte[] body, String contentEncoding) {
    permits.acquireUninterruptibly();
    try {
      return decode(body, contentEncoding);
    } finally {
      permits.release();
    }
  }

  private byte[] decode(byte[] body, String contentEncoding) {
    String[] codings = contentEncoding.split(",", -1);
    if (codings.length > CODINGS_MAX) {
      throw ApiException.internal("Too many content codings");
    }
    byte[] decoded = body;
    for (int at = codings.length - 1; at >= 0; at--) {
      decoded = decodeOne(decoded, codings[at].strip().toLowerCase(Locale.ROOT));
    }
    return decoded;
  }

  private byte[] decodeOne(byte[] body, String coding) {
    return switch (coding) {
      case "", "identity" -> body;
      case "gzip", "x-gzip" -> inflate(GzipMembers::ofRequest, body);
      case "deflate" -> inflate(RequestDecompressor::deflated, body);
      default -> throw ApiException.internal("Unknown content coding");
    };
  }

  private static InputStream deflated(byte[] body) {
    return new InflaterInputStream(new ByteArrayInputStream(body));
  }

  private interface Opener {
    InputStream open(byte[] compressed) throws IOException;
  }

  private byte[] inflate(Opener opener, byte[] body) {
    if (!memory.tryReserve(bytesMax)) {
      throw busy();
    }
    try (InputStream in = opener.open(body)) {
      byte[] inflated = in.readNBytes(bytesMax + 1);
      if (inflated.length > bytesMax) {
        throw tooLarge(bytesMax);
      }
      return inflated;
    } catch (IOException e) {
      throw ApiException.internal("Broken content coding");
    } finally {
      memory.release(bytesMax);
    }
  }

  static ApiException busy() {
    return ApiException.of(new MemoryShortage(false));
  }

  static ApiException tooLarge(int bytesMax) {
    return ApiException.of(
        ApiException.Kind.REQUEST_TOO_LARGE, "The request is larger than " + bytesMax + " bytes");
  }
}
