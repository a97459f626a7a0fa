package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.MissingOperations;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.PeerTransport;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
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

  /// The services that a request may be signed for.
  private static final Set<String> SERVICES =
      Set.of("dynamodb", "application-autoscaling", "lambda", "kms", "iam", "sts");

  /// An error in the form of S3 and of AWS's query protocol, for a request to any other service.
  private static final byte[] OTHER_SERVICE =
      "<Error><Code>NotImplemented</Code><Message>This service is not supported: Evenkeel serves only DynamoDB's API. Give the client of any other service its own endpoint.</Message></Error>\n"
          .getBytes(StandardCharsets.US_ASCII);

  private static final int OK = 200;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int NOT_IMPLEMENTED = 501;

  /// The signature of a body of at least this size is verified off the event loop.
  private static final int OFFLOADED_HASH_BYTES_MIN = 256 << 10;

  /// The part of a form that is searched for its operation.
  private static final int FORM_BYTES_MAX = 512 << 10;

  /// A transaction writes its ledger entry, prepares, decides and commits.
  private static final int TRANSACTION_COMMITS = 4;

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
      } else if (!isRead(method)
          || !(starting.servePage(exchange, head, backend.gate(), pages)
              || loop.service().console().serveFile(exchange, head.path()))) {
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
    } else if (isForOtherService(head)) {
      exchange.respond(NOT_IMPLEMENTED, MediaTypes.XML, OTHER_SERVICE);
    } else if (method.equals(HttpMethod.POST) && isQuery(head)) {
      query(exchange, head, body, backend.gate());
    } else if (method.equals(HttpMethod.POST) && head.path().equals(ConsolePages.API)) {
      new Call(exchange, backend.dispatcher(), request.headers().get(TARGET))
          .serve(head, body, backend.gate().sessions());
    } else if (method.equals(HttpMethod.POST) && head.path().startsWith(ConsolePages.CALLS)) {
      consoleCall(exchange, head, body, backend);
    } else if (method.equals(HttpMethod.OPTIONS)) {
      exchange.allowPreflight(preflight(request.headers()));
    } else if (head.isForLambda()) {
      lambda(exchange, head, body, backend.regions().select(backend, head));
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

  private static boolean isForOtherService(ParsedHead head) {
    @Nullable String service = Authenticator.claimedService(head);
    return service != null && !SERVICES.contains(service);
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
    exchange.setMediaType(MediaTypes.QUERY_XML);
    String target =
        new String(body, 0, Math.min(body.length, FORM_BYTES_MAX), StandardCharsets.ISO_8859_1);
    String operation = gate.identities().operation(target);
    if (begin(exchange, exchange, gate.identities(), operation, "", body)
        && authenticate(
            exchange,
            exchange,
            head,
            gate.identities(),
            operation,
            () -> gate.authenticator().authenticate(head, body))) {
      gate.identities().dispatch(operation, body, exchange);
    }
  }

  /// Serves event source mappings, whose requests name the operation by method and path.
  private void lambda(Exchange exchange, ParsedHead head, byte[] body, Backend backend) {
    LambdaRequest request = new LambdaRequest(head);
    Caller caller = request.caller(exchange);
    Dispatcher dispatcher = backend.dispatcher();
    String operation = dispatcher.operation(request.target());
    Supplier<Principal> signer = () -> backend.gate().authenticator().authenticate(head, body);
    Runnable call =
        () -> {
          if (authenticate(exchange, caller, head, dispatcher, operation, signer)) {
            dispatcher.dispatch(operation, request.input(body), caller);
          }
        };
    if (begin(exchange, caller, dispatcher, operation, "", body)) {
      exchange.offload(() -> guarded(exchange, dispatcher, operation, call));
    }
  }

  /// Starts counting a request. Returns false if it has been rejected.
  ///
  /// @param caller passes a response on to the exchange
  /// @param target the value of `X-Amz-Target`, or an empty string
  private boolean begin(
      Exchange exchange,
      Caller caller,
      Dispatcher dispatcher,
      String operation,
      String target,
      byte[] body) {
    boolean known = !operation.isEmpty();
    exchange.start(loop.meter(known ? operation : UNKNOWN_OPERATION), loop.nanos());
    if (!known) {
      caller.accept(dispatcher.error(MissingOperations.error(target, body)));
    }
    return known;
  }

  /// Returns false if the request has been rejected. May run on any thread.
  private boolean authenticate(
      Exchange exchange,
      Caller caller,
      ParsedHead head,
      Dispatcher dispatcher,
      String operation,
      Supplier<Principal> authentication) {
    try {
      if (dispatcher.needsSignature(operation)) {
        exchange.setPrincipal(authentication.get());
      }
      return true;
    } catch (ApiException error) {
      exchange.setPrincipal(loop.service().backend().gate().sessions().claimant(head));
      dispatcher.deny(operation, error, caller);
      return false;
    }
  }

  /// Serves another region. Only a peer's key is accepted, even if clients need no key.
  private void peer(Exchange exchange, ParsedHead head, byte[] body, Backend backend) {
    exchange.start(loop.meter(PEER_OPERATION), loop.nanos());
    exchange.offload(() ->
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
    exchange.offload(() -> guarded(exchange, backend.dispatcher(), "a console call", call));
  }

  /// One request for an operation that has a JSON body.
  private final class Call extends FairQueues.Request {
    private final Exchange exchange;
    private final Dispatcher dispatcher;
    private final String operation;
    private final String target;

    /// The decoded body, while the request waits in its queue.
    private byte @Nullable [] waiting;

    Call(Exchange exchange, Dispatcher dispatcher, @Nullable String target) {
      this.exchange = exchange;
      this.dispatcher = dispatcher;
      this.target = target == null ? "" : target;
      this.operation = target == null ? "" : dispatcher.operation(target);
    }

    void serve(ParsedHead head, byte[] body, Authenticator authenticator) {
      if (!begin(exchange, exchange, dispatcher, operation, target, body)) {
        return;
      }
      Supplier<Principal> signer = () -> authenticator.authenticate(head, body);
      if (body.length >= OFFLOADED_HASH_BYTES_MIN) {
        offload(() -> {
          if (authenticate(exchange, exchange, head, dispatcher, operation, signer)) {
            loop.execute(() -> decode(head, body));
          }
        });
      } else if (authenticate(exchange, exchange, head, dispatcher, operation, signer)) {
        decode(head, body);
      }
    }

    private void decode(ParsedHead head, byte[] body) {
      String coding = head.header("content-encoding");
      if (coding == null) {
        submit(body);
      } else {
        loop.service()
            .decompressor()
            .start(
                body,
                coding,
                inflated -> loop.execute(() -> submitInflated(inflated)),
                error -> dispatcher.reject(operation, error, exchange));
      }
    }

    private void submitInflated(byte[] body) {
      if (exchange.holdBody(body.length)) {
        submit(body);
      } else {
        dispatcher.reject(operation, RequestDecompressor.busy(), exchange);
      }
    }

    /// Only data requests are queued, so that an overloaded cluster can still be managed.
    private void submit(byte[] body) {
      waiting = body;
      if (DataOperations.contains(operation)) {
        exchange.setQueued(this);
        loop.queues()
            .submit(31 * TableHint.hash(operation, body) + operation.hashCode(), body.length, this);
      } else {
        start(0);
      }
    }

    @Override
    void start(long waitedNanos) {
      byte[] body = Objects.requireNonNull(waiting);
      waiting = null;
      exchange.setQueuedNanos(waitedNanos);
      Runnable work = () -> dispatcher.dispatch(operation, body, exchange);
      if (body.length > LongStep.SHORT_BYTES_MAX) {
        offload(work);
      } else {
        guarded(exchange, dispatcher, operation, work);
      }
    }

    @Override
    void reject(long waitedNanos) {
      exchange.setQueuedNanos(waitedNanos);
      loop.service().metrics().queueRejections.increment();
      dispatcher.reject(
          operation,
          ApiException.of(
              ApiException.Kind.SERVICE_UNAVAILABLE,
              "Too many requests are waiting for this table. This one was not executed. Try again later."),
          exchange);
    }

    @Override
    int commits() {
      return switch (operation) {
        case "TransactWriteItems", "ExecuteTransaction" -> TRANSACTION_COMMITS;
        default -> 1;
      };
    }

    private void offload(Runnable work) {
      exchange.offload(() -> guarded(exchange, dispatcher, operation, work));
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
