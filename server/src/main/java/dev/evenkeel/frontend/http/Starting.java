package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// The responses of an endpoint that listens before its node can serve: the health pages, and
/// status 503 for everything else.
final class Starting {
  private static final String REASON = "the node is starting or waiting for a quorum";
  private static final String MESSAGE = REASON + "; retry later";
  private static final NodeState STATE = () -> new Health(false, Map.of("reason", REASON));

  private Starting() {}

  /// Returns a backend that has no operations and rejects every caller.
  static Backend backend(Telemetry telemetry, Clock clock) {
    Authenticator nobody =
        (_, _) -> {
          throw error();
        };
    return new Backend(
        Dispatcher.NONE,
        new Gate(
            nobody,
            new Sessions((_, _) -> null, Sessions.Revocations.NONE, () -> true, clock),
            Dispatcher.NONE,
            null,
            (_, _, _) -> {}),
        telemetry,
        STATE,
        clock,
        _ -> {});
  }

  static boolean is(Backend backend) {
    return backend.state().equals(STATE);
  }

  /// A POST gets the error that SDKs retry, `/status` gets JSON, and anything else gets text.
  static void reject(Exchange exchange, HttpMethod method, String path, Backend backend) {
    ApiException error = error();
    if (method.equals(HttpMethod.POST)) {
      exchange.accept(backend.dispatcher().error(error));
    } else if (path.equals("/status")) {
      JsonOut out = JsonOut.start().array("nodes").endArray();
      out.string("state", "unknown").strings("problems", List.of(REASON));
      exchange.respond(error.kind().status(), MediaTypes.JSON, out.toLine());
    } else {
      byte[] text = (MESSAGE + "\n").getBytes(StandardCharsets.UTF_8);
      exchange.respond(error.kind().status(), MediaTypes.TEXT, text);
    }
  }

  private static ApiException error() {
    return ApiException.of(ApiException.Kind.SERVICE_UNAVAILABLE, MESSAGE);
  }
}
