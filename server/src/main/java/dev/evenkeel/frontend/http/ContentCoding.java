package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// The compression applied to a response body.
enum ContentCoding {
  IDENTITY,
  GZIP,
  DEFLATE;

  private static final byte[] GZIP_NAME = "gzip".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DEFLATE_NAME = "deflate".getBytes(StandardCharsets.US_ASCII);

  private static final int BUFFER_BYTES = 8 * 1024;

  /// Returns the value of the `Content-Encoding` header.
  byte[] wireName() {
    return this == GZIP ? GZIP_NAME : DEFLATE_NAME;
  }

  /// Chooses the coding with the highest weight in `Accept-Encoding`; ties go to the first listed.
  /// Returns identity if neither gzip nor deflate is accepted, or if identity has a higher weight.
  static ContentCoding of(@Nullable String acceptEncoding) {
    if (acceptEncoding == null || acceptEncoding.equals("identity")) {
      return IDENTITY;
    }
    ContentCoding best = IDENTITY;
    double bestWeight = 0;
    double identityWeight = 0;
    for (String part : acceptEncoding.split(",", -1)) {
      int semicolon = part.indexOf(';');
      String name = (semicolon < 0 ? part : part.substring(0, semicolon)).strip();
      double weight = semicolon < 0 ? 1 : weight(part.substring(semicolon + 1));
      ContentCoding coding = named(name);
      if (coding == null) {
        continue;
      }
      if (coding == IDENTITY) {
        identityWeight = weight;
      } else if (weight > bestWeight) {
        best = coding;
        bestWeight = weight;
      }
    }
    return bestWeight >= identityWeight ? best : IDENTITY;
  }

  private static @Nullable ContentCoding named(String name) {
    if (name.equalsIgnoreCase("gzip") || name.equalsIgnoreCase("x-gzip")) {
      return GZIP;
    }
    if (name.equalsIgnoreCase("deflate")) {
      return DEFLATE;
    }
    return name.equalsIgnoreCase("identity") ? IDENTITY : null;
  }

  /// Parses a `q=` weight. Returns 0 if it is not a number between 0 and 1.
  private static double weight(String parameter) {
    String text = parameter.strip();
    if (!text.startsWith("q=") && !text.startsWith("Q=")) {
      return 1;
    }
    try {
      double weight = Double.parseDouble(text.substring(2));
      return weight >= 0 && weight <= 1 ? weight : 0;
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /// Compresses `body`, releasing its memory along the way, so that peak usage barely exceeds the
  /// original size.
  ResponseBuffer encode(ResponseBuffer body) {
    ResponseBuffer encoded = new ResponseBuffer(body.length() / 2, ResponseBudget.UNBOUNDED);
    try (OutputStream out = encoder(encoded)) {
      for (int i = 0; i < body.arrays(); i++) {
        if (i > 0) {
          // Yield, because many compressions may be sharing a few carrier threads.
          Thread.yield();
        }
        out.write(body.array(i), 0, body.lengthOf(i));
        body.release(i);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("in-memory compression failed", e);
    }
    return encoded;
  }

  private OutputStream encoder(OutputStream out) throws IOException {
    return this == GZIP ? new GZIPOutputStream(out, BUFFER_BYTES) : new DeflaterOutputStream(out);
  }
}
