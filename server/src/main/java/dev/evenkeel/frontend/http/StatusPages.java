package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.auth.RequestHead;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Serves the health, status and metrics pages for load balancers, monitoring and operators.
final class StatusPages {
  private static final System.Logger LOG = System.getLogger(StatusPages.class.getName());
  private static final int OK = 200;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int FAILED = 500;
  private static final int UNAVAILABLE = 503;
  private static final String TABLE = "table=";

  private final Supplier<Backend> backend;
  private final Executor offloadExecutor;
  private final byte[] healthLine;
  private final int rootStatus;

  /// Metrics requests waiting for the next rendering.
  private final Queue<Exchange> waiting = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean rendering = new AtomicBoolean();

  StatusPages(HttpOptions options, Supplier<Backend> backend, Executor offloadExecutor) {
    this.backend = backend;
    this.rootStatus = options.rootStatus();
    this.offloadExecutor = offloadExecutor;
    this.healthLine = utf8("healthy: dynamodb." + options.region() + ".amazonaws.com ");
  }

  /// Serves a read-only page. Returns false if the path is unknown.
  boolean serve(Exchange exchange, RequestHead head) {
    switch (head.path()) {
      case "/" -> exchange.respond(rootStatus, MediaTypes.TEXT, healthLine);
      case "/status" ->
          guarded(
              exchange,
              head,
              "evenkeel:GetStatus",
              () -> offloadExecutor.execute(() -> status(exchange)));
      case "/metrics" -> guarded(exchange, head, "evenkeel:GetMetrics", () -> metrics(exchange));
      default -> {
        return serveHealth(exchange, head);
      }
    }
    return true;
  }

  private void guarded(Exchange exchange, RequestHead head, String action, Runnable page) {
    try {
      backend.get().gate().checkReader(exchange, head, action);
    } catch (ApiException error) {
      boolean isKnown = error.kind() == ApiException.Kind.ACCESS_DENIED;
      if (!isKnown) {
        exchange.setHeaders("WWW-Authenticate: Basic realm=\"Evenkeel\"");
      }
      exchange.respond(
          isKnown ? FORBIDDEN : UNAUTHORIZED, MediaTypes.TEXT, utf8(error.getMessage() + "\n"));
      return;
    }
    page.run();
  }

  /// Serves the health pages, which are also available during startup. Returns false for other
  /// paths.
  boolean serveHealth(Exchange exchange, RequestHead head) {
    NodeState state = backend.get().state();
    switch (head.path()) {
      case "/health" ->
          offloadExecutor.execute(() -> health(exchange, state.health(), "ready", "starting"));
      case "/health/live" -> health(exchange, Health.READY, "live", "");
      case "/health/ready" ->
          state.checkReadiness(result -> health(exchange, result, "ready", "not ready"));
      case "/health/redundant" ->
          offloadExecutor.execute(() ->
              health(
                  exchange,
                  state.redundancy(head.query().equals("scope=node")),
                  "redundant",
                  "not redundant"));
      default -> {
        return false;
      }
    }
    return true;
  }

  /// Serves a page that performs an action. Returns false if the path is unknown.
  boolean serveAction(Exchange exchange, String path, String query) {
    if (!path.equals("/ttl/sweep")) {
      return false;
    }
    offloadExecutor.execute(
        () -> sweep(exchange, query.startsWith(TABLE) ? query.substring(TABLE.length()) : ""));
    return true;
  }

  /// Runs a TTL sweep. The table name is not URL-decoded, because valid names never need escaping.
  private void sweep(Exchange exchange, String table) {
    try {
      long deleted = backend.get().state().sweep(table);
      JsonOut out = JsonOut.start().string("table", table).number("deleted", deleted);
      exchange.respond(OK, MediaTypes.JSON, out.toLine());
    } catch (ApiException error) {
      fail(exchange, error);
    } catch (RuntimeException bug) {
      LOG.log(System.Logger.Level.ERROR, "TTL sweep failed", bug);
      exchange.respond(FAILED, MediaTypes.TEXT, utf8("Internal server error\n"));
    }
  }

  private void status(Exchange exchange) {
    try {
      exchange.respond(OK, MediaTypes.JSON, utf8(backend.get().state().status() + "\n"));
    } catch (ApiException error) {
      fail(exchange, error);
    }
  }

  private static void fail(Exchange exchange, ApiException error) {
    exchange.respond(error.kind().status(), MediaTypes.TEXT, utf8(error.getMessage() + "\n"));
  }

  private void health(Exchange exchange, Health health, String passed, String failed) {
    JsonOut out = JsonOut.start().string("status", health.ready() ? passed : failed);
    // The details can name tables and nodes.
    if (backend.get().gate().monitoring() == null) {
      health.details().forEach((name, value) -> out.string(name, JsonOut.singleLine(value)));
    }
    exchange.respond(health.ready() ? OK : UNAVAILABLE, MediaTypes.JSON, out.toLine());
  }

  /// Queues a metrics request. Rendering takes milliseconds, so it runs off the event loop. Because
  /// the page may be public, only one rendering runs at a time and all waiting requests share it.
  void metrics(Exchange exchange) {
    waiting.add(exchange);
    if (rendering.compareAndSet(false, true)) {
      offloadExecutor.execute(this::render);
    }
  }

  private void render() {
    do {
      List<Exchange> served = new ArrayList<>();
      for (Exchange next = waiting.poll(); next != null; next = waiting.poll()) {
        served.add(next);
      }
      byte[] body = utf8(backend.get().telemetry().scrape());
      served.forEach(exchange -> exchange.respond(OK, MediaTypes.PROMETHEUS, body));
      rendering.set(false);
    } while (!waiting.isEmpty() && rendering.compareAndSet(false, true));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
