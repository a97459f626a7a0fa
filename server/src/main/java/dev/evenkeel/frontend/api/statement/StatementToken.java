package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The NextToken of a SELECT: the position of the next page, bound to the statement that produced
/// it.
///
/// ```
/// token = base64( body ‖ digest of body (8) )      body uses the codec's wire encoding
/// body  = version (1: 0x01) ‖ statement (bytes: 16) ‖ range (varint) ‖ last (optional item)
/// ```
///
/// The digests detect tokens that were accidentally altered or used with another statement. Forging
/// a token gains nothing, because it does not affect what a statement may read.
///
/// @param range the index in the plan of the range to resume
/// @param last the last key evaluated in that range, or null if the range has not been started
record StatementToken(int range, @Nullable BinaryItem last) {
  private static final int VERSION = 0x01;
  private static final int BINDING_BYTES = 16;
  private static final int CHECK_BYTES = 8;
  private static final int BYTES_TYPICAL = 256;

  /// Returns the digest that binds a token to its statement, parameters and table.
  static byte[] binding(String statement, List<AttributeValue> parameters, long table) {
    WireWriter out = new WireWriter(BYTES_TYPICAL);
    out.int64(table).text(statement).varint(parameters.size());
    parameters.forEach(out::value);
    return digest(out.finish(), BINDING_BYTES);
  }

  String text(byte[] binding) {
    WireWriter out = new WireWriter(BYTES_TYPICAL);
    out.int8(VERSION).bytes(binding).varint(range).optionalItem(last);
    byte[] body = out.finish();
    byte[] token = Arrays.copyOf(body, body.length + CHECK_BYTES);
    System.arraycopy(digest(body, CHECK_BYTES), 0, token, body.length, CHECK_BYTES);
    return Base64.getEncoder().encodeToString(token);
  }

  /// @throws ApiException a ValidationException if the token is malformed or belongs to another
  ///   statement
  static StatementToken parse(String text, byte[] binding) {
    try {
      byte[] token = Base64.getDecoder().decode(text);
      if (token.length < CHECK_BYTES) {
        throw new IOException("too short");
      }
      byte[] body = Arrays.copyOf(token, token.length - CHECK_BYTES);
      byte[] check = Arrays.copyOfRange(token, body.length, token.length);
      WireReader in = new WireReader(body);
      if (!Arrays.equals(check, digest(body, CHECK_BYTES)) || in.int8() != VERSION) {
        throw new IOException("altered");
      }
      boolean same = Arrays.equals(in.bytes(), binding);
      StatementToken parsed = new StatementToken(in.varint(), in.optionalItem());
      in.end();
      if (!same) {
        throw mismatch();
      }
      return parsed;
    } catch (IOException | IllegalArgumentException _) {
      throw ApiException.validation("Invalid NextToken");
    }
  }

  static ApiException mismatch() {
    return ApiException.validation("NextToken does not match request");
  }

  private static byte[] digest(byte[] bytes, int length) {
    try {
      return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(bytes), length);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
