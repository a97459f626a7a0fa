package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// A fake table served over HTTP, with the string key `p` or `id`, and configurable failures.
final class FakeTable implements AutoCloseable {
  private static final int PAGE = 10;

  final Map<String, AttributeValue> items = new ConcurrentSkipListMap<>();
  final AtomicInteger requests = new AtomicInteger();

  /// The number of requests that succeed before all further ones fail.
  volatile int successesMax = Integer.MAX_VALUE;

  /// The number of items returned as unprocessed from each batch that is larger than this.
  volatile int unprocessed;

  private volatile String id = "first";
  private final HttpServer server;

  FakeTable() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
  }

  TableShape shape() {
    return shape("p");
  }

  TableShape shape(String key) {
    return TableShape.of(description(key).values());
  }

  private AttributeValue.M description(String key) {
    return JsonText.object(
        "TableName",
        "tab",
        "TableId",
        id,
        "KeySchema",
        List.of(JsonText.object("AttributeName", key, "KeyType", "HASH")),
        "AttributeDefinitions",
        List.of(JsonText.object("AttributeName", key, "AttributeType", "S")));
  }

  /// Replaces the table with an empty, working one of the same name.
  void recreate() {
    id = "second";
    items.clear();
    successesMax = Integer.MAX_VALUE;
  }

  DynamoClient client() {
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    return new DynamoClient(new Target(endpoint, "local", null), Duration.ZERO);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Map<String, AttributeValue> request =
          Responses.members(JsonText.parse(exchange.getRequestBody().readAllBytes()));
      boolean succeeds = requests.incrementAndGet() <= successesMax;
      String response = "{\"__type\":\"x#InternalServerError\",\"message\":\"gone\"}";
      if (succeeds) {
        response =
            JsonText.text(
                request.containsKey("Segment")
                    ? scan(request)
                    : request.containsKey("RequestItems")
                        ? write(request)
                        : JsonText.object("Table", description("p")));
      }
      byte[] body = response.getBytes(UTF_8);
      exchange.sendResponseHeaders(succeeds ? 200 : 500, body.length);
      exchange.getResponseBody().write(body);
    } catch (SyntaxException error) {
      throw new IOException(error);
    }
  }

  private AttributeValue write(Map<String, AttributeValue> request) {
    List<AttributeValue> puts =
        Responses.elements(Responses.members(request.get("RequestItems")).get("tab"));
    int taken = puts.size() > unprocessed ? puts.size() - unprocessed : puts.size();
    for (AttributeValue put : puts.subList(0, taken)) {
      AttributeValue item =
          Responses.members(Responses.members(put).get("PutRequest")).getOrDefault("Item", put);
      items.put(key(item), item);
    }
    List<AttributeValue> unprocessedPuts = puts.subList(taken, puts.size());
    AttributeValue left =
        AttributeValue.M.of(
            unprocessedPuts.isEmpty()
                ? Map.of()
                : Map.of("tab", new AttributeValue.L(unprocessedPuts)));
    return AttributeValue.M.of(Map.of("UnprocessedItems", left));
  }

  static String key(AttributeValue item) {
    Map<String, AttributeValue> attributes = Responses.members(item);
    return Responses.text(
        Responses.members(attributes.get(attributes.containsKey("p") ? "p" : "id")).get("S"));
  }

  /// Serves a Scan. Keys are numeric, and are assigned to segments modulo the segment count.
  private AttributeValue scan(Map<String, AttributeValue> request) {
    long segment = Responses.number(request.get("Segment"));
    long segments = Responses.number(request.get("TotalSegments"));
    String after =
        request.containsKey("ExclusiveStartKey") ? key(request.get("ExclusiveStartKey")) : "";
    List<AttributeValue> page = new ArrayList<>();
    for (Map.Entry<String, AttributeValue> item : items.entrySet()) {
      boolean isInSegment = Long.parseLong(item.getKey()) % segments == segment;
      if (isInSegment && item.getKey().compareTo(after) > 0 && page.size() < PAGE) {
        page.add(item.getValue());
      }
    }
    AttributeValue found = new AttributeValue.L(page);
    return AttributeValue.M.of(
        page.size() < PAGE
            ? Map.of("Items", found)
            : Map.of("Items", found, "LastEvaluatedKey", page.getLast()));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
