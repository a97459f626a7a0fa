package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.Set;

/// Builds an error response: `{"__type":"<prefix>#<Name>","message":"…"}`, plus any members
/// specific to the error.
public final class ErrorBody {
  /// Errors whose text member is spelled `Message` instead of `message`.
  private static final Set<ApiException.Kind> CAPITAL_MESSAGE =
      Set.of(
          ApiException.Kind.SERIALIZATION,
          ApiException.Kind.ACCESS_DENIED,
          ApiException.Kind.TRANSACTION_CANCELED,
          ApiException.Kind.TRANSACTION_IN_PROGRESS,
          ApiException.Kind.IDEMPOTENT_PARAMETER_MISMATCH);

  /// Writes a non-string member value.
  @FunctionalInterface
  public interface ValueWriter {
    void write(JsonOut out, Object value);
  }

  private ErrorBody() {}

  /// @param values the writer for non-string members
  public static Response of(ApiException error, ValueWriter values) {
    JsonOut out = JsonOut.start();
    out.string("__type", error.kind().type());
    String message = CAPITAL_MESSAGE.contains(error.kind()) ? "Message" : "message";
    out.string(message, error.getMessage());
    error
        .members()
        .forEach((name, value) -> {
          if (value instanceof String text) {
            out.string(name, text);
          } else {
            out.name(name);
            values.write(out, value);
          }
        });
    return Response.of(error.kind().status(), error.kind().shape(), out);
  }
}
