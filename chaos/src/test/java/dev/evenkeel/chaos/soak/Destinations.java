package dev.evenkeel.chaos.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.guarantees.ChangeLog;
import dev.evenkeel.guarantees.Deliveries;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// A Kinesis service that throttles some records, and the destinations that send to it. Each region
/// has a data stream of its own name.
final class Destinations implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  /// By the names of the region and the table.
  private final Map<List<String>, Watched> watched = new ConcurrentHashMap<>();

  private record Watched(CheckedTable table, Deliveries received) {}

  Destinations() throws IOException {
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply request = new Reply(JsonText.parse(exchange.getRequestBody().readAllBytes()));
      List<String> results = new ArrayList<>();
      for (Reply record : request.list("Records")) {
        results.add(
            put(request.text("StreamName"), Base64.getDecoder().decode(record.text("Data"))));
      }
      String response =
          results.isEmpty()
              ? "{'StreamDescriptionSummary':{'StreamStatus':'ACTIVE'}}"
              : "{'Records':" + results + "}";
      exchange.sendResponseHeaders(200, response.length());
      exchange.getResponseBody().write(response.replace('\'', '"').getBytes(UTF_8));
    } catch (SyntaxException e) {
      throw new IOException(e);
    }
  }

  /// Returns the record's part of the response.
  private String put(String stream, byte[] data) throws SyntaxException {
    if (ThreadLocalRandom.current().nextInt(50) == 0) {
      return "{'ErrorCode':'ProvisionedThroughputExceededException'}";
    }
    Reply record = new Reply(JsonText.parse(data));
    Watched target = Objects.requireNonNull(watched.get(List.of(stream, record.text("tableName"))));
    target.table.history.run(() -> target.received.accept(Items.change(record)));
    return "{'SequenceNumber':'1'}";
  }

  /// Call before the first write to any replica of the table.
  void add(CheckedTable table) throws Exception {
    watched.put(key(table), new Watched(table, new Deliveries()));
    Calls calls = table.region.calls();
    // The error means that an earlier attempt has enabled it.
    calls.ok(
        "EnableKinesisStreamingDestination",
        table.named()
            + ",'StreamArn':'arn:aws:kinesis:us-east-1:000000000000:stream/"
            + table.region
            + "'",
        "ValidationException");
    Calls.until(
        () -> calls.ok("DescribeKinesisStreamingDestination", table.named()),
        reply -> reply.toString().contains("\"ACTIVE\""));
  }

  private static List<String> key(CheckedTable table) {
    return List.of(table.region.toString(), table.name);
  }

  /// Waits until the data stream has every record of the table's own stream.
  void check(CheckedTable table, ChangeLog stream) throws Exception {
    Deliveries received = Objects.requireNonNull(watched.get(key(table))).received;
    Calls.eventually(
        Set.of(Guarantee.STREAMED),
        () -> table.history.run(() -> received.checkStreamed(stream, table.since)));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
