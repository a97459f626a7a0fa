package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.frontend.auth.RequestHead;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// The responses of an endpoint that listens before its node can serve: the monitoring pages,
/// diagnostics, the console's files, and status 503 for everything else.
///
/// @param waitingFor describes the processes that the node is waiting for
/// @param isPrivate whether that description and the metrics require an access key
/// @param readers the access keys that are known without a quorum
/// @param needsSignature whether the operations require one of those keys
/// @param operations creates their dispatcher, given the source of the node's status
public record Starting(
    Supplier<Optional<String>> waitingFor,
    boolean isPrivate,
    Credential.Source readers,
    BooleanSupplier needsSignature,
    Function<Supplier<String>, Dispatcher> operations)
    implements NodeState {
  public static final String REASON = "the node is starting or waiting for a quorum";
  private static final String MESSAGE = REASON + "; retry, and run 'evenkeel status' if this lasts";
  private static final ApiException.Kind ERROR = ApiException.Kind.SERVICE_UNAVAILABLE;

  Backend backend(String region, Telemetry telemetry, Clock clock) {
    BooleanSupplier isSigned = () -> isPrivate || needsSignature.getAsBoolean();
    return new Backend(
        operations.apply(() -> statusJson(true).toText()),
        new Gate(
            Authenticator.whenConfigured(isSigned, readers, region, clock),
            new Sessions(readers, Sessions.Revocations.NONE, isSigned, clock),
            Dispatcher.NONE,
            null,
            (_, _, _) -> {}),
        telemetry,
        this,
        clock,
        _ -> {});
  }

  @Override
  public Health health() {
    return new Health(false, Map.of("reason", reason(!isPrivate)));
  }

  private JsonOut statusJson(boolean namesNodes) {
    return JsonOut.start()
        .array("nodes")
        .endArray()
        .string("state", "unknown")
        .strings("problems", List.of(reason(namesNodes)));
  }

  private String reason(boolean namesNodes) {
    return REASON
        + (namesNodes
            ? waitingFor.get().map(text -> "; " + JsonOut.singleLine(text)).orElse("")
            : "");
  }

  /// Serves a read-only page. Returns false if it is not available.
  boolean servePage(Exchange exchange, RequestHead head, Gate gate, StatusPages pages) {
    // The list of ended sessions is in the catalogue, so no session is valid yet. The console gets
    // the status in place of one.
    boolean isConsole = head.path().equals(ConsolePages.SESSION);
    if (isConsole || head.path().equals("/status")) {
      boolean isAllowed = allows(gate, exchange, head, "evenkeel:GetStatus");
      JsonOut out = statusJson(isAllowed);
      if (isConsole) {
        out.bool("needsKey", !isAllowed);
      }
      exchange.respond(ERROR.status(), MediaTypes.JSON, out.toLine());
      return true;
    }
    if (head.path().equals("/metrics") && allows(gate, exchange, head, "evenkeel:GetMetrics")) {
      pages.metrics(exchange);
      return true;
    }
    return pages.serveHealth(exchange, head);
  }

  private boolean allows(Gate gate, Exchange exchange, RequestHead head, String action) {
    try {
      return !isPrivate
          || Decision.of(gate.reader(exchange, head), new Access(action, "*", null, Context.EMPTY))
              .isAllowed();
    } catch (ApiException _) {
      // The key may be valid, but stored in the catalogue.
      return false;
    }
  }

  /// A POST gets the error that SDKs retry, and anything else gets text.
  static void reject(Exchange exchange, HttpMethod method, Backend backend) {
    if (method.equals(HttpMethod.POST)) {
      exchange.accept(backend.dispatcher().error(ApiException.of(ERROR, MESSAGE)));
    } else {
      exchange.respond(
          ERROR.status(), MediaTypes.TEXT, (MESSAGE + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }
}
