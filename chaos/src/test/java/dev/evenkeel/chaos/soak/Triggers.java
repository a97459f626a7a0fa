package dev.evenkeel.chaos.soak;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// A webhook that fails now and then, and the triggers that call it.
final class Triggers implements AutoCloseable {
  static final String FUNCTION = "audit";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  /// By the stream's ARN.
  private final Map<String, CheckedTable> tables = new ConcurrentHashMap<>();

  Triggers() throws IOException {
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/changes";
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      List<Reply> records =
          new Reply(JsonText.parse(exchange.getRequestBody().readAllBytes())).list("Records");
      if (ThreadLocalRandom.current().nextInt(50) == 0) {
        exchange.sendResponseHeaders(500, -1);
        return;
      }
      CheckedTable table =
          Objects.requireNonNull(tables.get(records.getFirst().text("eventSourceARN")));
      table.history.run(
          () -> records.stream().map(Items::change).forEach(table.deliveries::accept));
      exchange.sendResponseHeaders(204, -1);
    } catch (SyntaxException e) {
      throw new IOException(e);
    }
  }

  void add(CheckedTable table) throws Exception {
    tables.put(table.region.calls().describe(table.name).text("LatestStreamArn"), table);
    table.region.run("trigger", "add", table.name, FUNCTION, "--from-oldest");
  }

  /// Waits until the function has the whole stream since the start. The clients must be paused.
  void check() throws Exception {
    for (CheckedTable table : tables.values()) {
      Calls.eventually(
          Set.of(Guarantee.DERIVED),
          () ->
              table.history.run(
                  () -> table.deliveries.log(table.view).check(History.since(table.since))));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
