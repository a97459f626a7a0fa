package dev.evenkeel.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// A fake endpoint that returns scripted responses and records the requests it receives.
final class FakeDynamo implements AutoCloseable {
  /// An HTTP status and body.
  record Response(int status, String body) {}

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, Function<String, Response>> handlers = new ConcurrentHashMap<>();
  private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();
  private final Queue<String> bodies = new ConcurrentLinkedQueue<>();

  FakeDynamo() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    on("DescribeTable", _ -> ok("{\"Table\":{\"TableStatus\":\"ACTIVE\"}}"));
    on("PutItem", _ -> ok("{}"));
    on("UpdateItem", _ -> ok("{}"));
    on("GetItem", _ -> ok("{\"Item\":{\"pk\":{\"S\":\"x\"}}}"));
    server.start();
  }

  static Response ok(String body) {
    return new Response(200, body);
  }

  static Response error(String type) {
    return new Response(400, "{\"__type\":\"com.amazonaws.dynamodb.v20120810#" + type + "\"}");
  }

  /// Registers a function that computes the response to `operation` from the request body.
  void on(String operation, Function<String, Response> handler) {
    handlers.put(operation, handler);
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  int count(String operation) {
    AtomicInteger count = counts.get(operation);
    return count == null ? 0 : count.get();
  }

  /// Returns the bodies of all requests, in order of arrival.
  Queue<String> bodies() {
    return bodies;
  }

  private void handle(HttpExchange exchange) throws IOException {
    String operation =
        exchange.getRequestHeaders().getFirst("X-Amz-Target").replace("DynamoDB_20120810.", "");
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    counts.computeIfAbsent(operation, _ -> new AtomicInteger()).incrementAndGet();
    bodies.add(body);
    Function<String, Response> handler = handlers.get(operation);
    Response response = handler == null ? error("UnknownOperationException") : handler.apply(body);
    byte[] bytes = response.body().getBytes(UTF_8);
    exchange.sendResponseHeaders(response.status(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
