package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.PeerTransport;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Routes a complete request to its handler.
final class Routes {
  private static final System.Logger LOG = System.getLogger(Routes.class.getName());
  private static final AsciiString TARGET = AsciiString.cached("x-amz-target");
  private static final byte[] UNKNOWN =
      "<UnknownOperationException/>\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FORBIDDEN_ORIGIN =
      ("{\"__type\":\"com.amazon.coral.service#AccessDeniedException\",\"message\":\"This server has"
              + " no access keys and rejects requests from this Origin. Allow it with --cors-origin.\"}\n")
          .getBytes(StandardCharsets.US_ASCII);
  private static final int OK = 200;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  /// Bodies of at least this size are parsed off the event loop. Parsing them takes milliseconds,
  /// which would delay all other clients of the loop.
  private static final int OFFLOAD_BYTES_MIN = 512 << 10;

  /// The operation label in metrics for requests with an unknown target.
  private static final String UNKNOWN_OPERATION = "Unknown";

  /// The operation label in metrics for all requests of other regions.
  private static final String PEER_OPERATION = "Peer";

  private final EventLoopState loop;
  private final StatusPages pages;

  Routes(EventLoopState loop) {
    this.loop = loop;
    this.pages = loop.service().pages();
  }

  /// @param body the body as received, before decompression
  void serve(Exchange exchange, HttpRequest request, byte[] body) {
    HttpMethod method = request.method();
    ParsedHead head = new ParsedHead(request);
    Backend backend = loop.service().backend();
    if (isFromForbiddenOrigin(request.headers(), backend)) {
      exchange.denyCors();
      exchange.respond(FORBIDDEN, MediaTypes.JSON, FORBIDDEN_ORIGIN);
    } else if (backend.state() instanceof Starting starting) {
      Call call = new Call(exchange, backend.dispatcher(), request.headers().get(TARGET));
      if (method.equals(HttpMethod.POST) && !call.operation.isEmpty()) {
        call.serve(head, body, backend.gate().authenticator());
      } else if (!isRead(method) || !starting.servePage(exchange, head, backend.gate(), pages)) {
        Starting.reject(exchange, method, backend);
      }
    } else if (method.equals(HttpMethod.POST)
        && isApiPath(head.path())
        && isOperation(request, body)) {
      Backend selected = backend.regions().select(backend, head);
      String target =
          AdminOperations.PATHS.getOrDefault(head.path(), request.headers().get(TARGET));
      if (target != null && target.startsWith(PeerTransport.SERVICE)) {
        peer(exchange, head, body, backend);
      } else {
        new Call(exchange, selected.dispatcher(), target)
            .serve(head, body, selected.gate().authenticator());
      }
    } else if (method.equals(HttpMethod.POST) && isQuery(head)) {
      query(exchange, head, body, backend.gate());
    } else if (method.equals(HttpMethod.POST) && head.path().equals(ConsolePages.API)) {
      new Call(exchange, backend.dispatcher(), request.headers().get(TARGET))
          .serve(head, body, backend.gate().sessions());
    } else if (method.equals(HttpMethod.POST) && head.path().startsWith(ConsolePages.CALLS)) {
      consoleCall(exchange, head, body, backend);
    } else if (method.equals(HttpMethod.OPTIONS)) {
      exchange.allowPreflight(preflight(request.headers()));
    } else if (!servePage(exchange, method, head, body)) {
      exchange.respond(NOT_FOUND, MediaTypes.XML, UNKNOWN);
    }
  }

  /// With access keys, a page needs a signature or a session, so every origin is allowed.
  private boolean isFromForbiddenOrigin(HttpHeaders headers, Backend backend) {
    return headers.contains(HttpHeaderNames.ORIGIN)
        && !backend.gate().sessions().isSignInRequired()
        && !loop.service().options().origins().allow(headers.getAll(HttpHeaderNames.ORIGIN));
  }

  private boolean servePage(Exchange exchange, HttpMethod method, ParsedHead head, byte[] body) {
    if (head.path().startsWith(ConsolePages.HOME)) {
      return loop.service().console().serve(exchange, method, head, body);
    }
    return isRead(method)
        ? pages.serve(exchange, head)
        : method.equals(HttpMethod.POST) && pages.serveAction(exchange, head.path(), head.query());
  }

  private static boolean isRead(HttpMethod method) {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }

  private static boolean isApiPath(String path) {
    return path.equals("/") || AdminOperations.PATHS.containsKey(path);
  }

  private static boolean isOperation(HttpRequest request, byte[] body) {
    return body.length == 0
        || MediaTypes.isOperation(request.headers().get(HttpHeaderNames.CONTENT_TYPE));
  }

  private static boolean isQuery(ParsedHead head) {
    return head.path().equals("/")
        && head.header("x-amz-target") == null
        && MediaTypes.isForm(head.header("content-type"));
  }

  /// Serves IAM and STS, whose requests name the operation in a form.
  private void query(Exchange exchange, ParsedHead head, byte[] body, Gate gate) {
    exchange.setMediaType(MediaTypes.XML);
    String target =
        new String(body, 0, Math.min(body.length, OFFLOAD_BYTES_MIN), StandardCharsets.ISO_8859_1);
    String operation = gate.identities().operation(target);
    if (admit(
        exchange,
        head,
        gate.identities(),
        operation,
        () -> gate.authenticator().authenticate(head, body))) {
      gate.identities().dispatch(operation, body, exchange);
    }
  }

  /// Starts counting a request, and authenticates it. Returns false if it has been rejected.
  private boolean admit(
      Exchange exchange,
      ParsedHead head,
      Dispatcher dispatcher,
      String operation,
      Supplier<Principal> authentication) {
    boolean known = !operation.isEmpty();
    exchange.start(loop.meter(known ? operation : UNKNOWN_OPERATION), loop.nanos());
    if (!known) {
      exchange.accept(dispatcher.error(ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null)));
      return false;
    }
    try {
      if (dispatcher.needsSignature(operation)) {
        exchange.setPrincipal(authentication.get());
      }
      return true;
    } catch (ApiException error) {
      exchange.setPrincipal(loop.service().backend().gate().sessions().claimant(head));
      dispatcher.deny(operation, error, exchange);
      return false;
    }
  }

  /// Serves another region. Only a peer's key is accepted, even if clients need no key.
  private void peer(Exchange exchange, ParsedHead head, byte[] body, Backend backend) {
    exchange.start(loop.meter(PEER_OPERATION), loop.nanos());
    loop.service()
        .offloadExecutor()
        .execute(() ->
            guarded(
                exchange,
                backend.dispatcher(),
                PEER_OPERATION,
                () -> {
                  try {
                    byte[] response = backend.regions().servePeer(head, body);
                    exchange.accept(new Response(OK, response, response.length, ""));
                  } catch (ApiException error) {
                    // Only authentication throws. Other failures are responses.
                    exchange.setPrincipal(backend.gate().sessions().claimant(head));
                    backend
                        .gate()
                        .rejections()
                        .record(exchange.origin(), "evenkeel:PeerRequest", error);
                    throw error;
                  } catch (InterruptedException _) {
                    throw ApiException.internal("the node is shutting down");
                  }
                }));
  }

  private void consoleCall(Exchange exchange, ParsedHead head, byte[] body, Backend backend) {
    String name = head.path().substring(ConsolePages.CALLS.length());
    Runnable call =
        () -> {
          exchange.setPrincipal(backend.gate().sessions().authenticate(head, body));
          exchange.respond(
              OK, MediaTypes.JSON, backend.state().serveConsole(name, exchange.origin(), body));
        };
    loop.service()
        .offloadExecutor()
        .execute(() -> guarded(exchange, backend.dispatcher(), "a console call", call));
  }

  /// One request for an operation that has a JSON body.
  private final class Call {
    private final Exchange exchange;
    private final Dispatcher dispatcher;
    private final String operation;

    Call(Exchange exchange, Dispatcher dispatcher, @Nullable String target) {
      this.exchange = exchange;
      this.dispatcher = dispatcher;
      this.operation = target == null ? "" : dispatcher.operation(target);
    }

    void serve(ParsedHead head, byte[] body, Authenticator authenticator) {
      if (!admit(
          exchange, head, dispatcher, operation, () -> authenticator.authenticate(head, body))) {
        return;
      }
      String coding = head.header("content-encoding");
      if (coding == null) {
        dispatch(body);
      } else {
        loop.service()
            .decompressor()
            .start(
                body,
                coding,
                inflated -> loop.execute(() -> dispatchInflated(inflated)),
                error -> dispatcher.reject(operation, error, exchange));
      }
    }

    private void dispatchInflated(byte[] body) {
      if (exchange.holdBody(body.length)) {
        dispatch(body);
      } else {
        dispatcher.reject(operation, RequestDecompressor.busy(), exchange);
      }
    }

    private void dispatch(byte[] body) {
      Runnable work = () -> dispatcher.dispatch(operation, body, exchange);
      if (body.length < OFFLOAD_BYTES_MIN) {
        guarded(exchange, dispatcher, operation, work);
      } else {
        loop.service()
            .offloadExecutor()
            .execute(() -> guarded(exchange, dispatcher, operation, work));
      }
    }
  }

  /// Runs work that responds to the request, and responds with an error if it throws.
  private static void guarded(
      Exchange exchange, Dispatcher dispatcher, String operation, Runnable work) {
    try {
      work.run();
    } catch (ApiException error) {
      exchange.accept(dispatcher.error(error));
    } catch (RuntimeException | Error bug) {
      LOG.log(System.Logger.Level.ERROR, operation + " failed", bug);
      if (!exchange.hasResponse()) {
        exchange.accept(dispatcher.error(ApiException.internal("Internal server error")));
      }
      if (bug instanceof Error error) {
        throw error;
      }
    }
  }

  private static Exchange.Preflight preflight(HttpHeaders headers) {
    return new Exchange.Preflight(
        headers.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS),
        headers.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD));
  }
}
