package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.elements;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// A proxy on loopback that makes a server behave more like AWS. It throttles requests, leaves
/// parts of batches unprocessed, and serves each stream as an [ImitatedStream].
public final class AwsLikeProxy implements AutoCloseable {
  /// Runs before each request. It may block, or throw the error to return.
  interface Interceptor {
    void before(String operation, AttributeValue.M request)
        throws ClientException, InterruptedException;
  }

  volatile Interceptor interceptor = (_, _) -> {};

  /// Whether every page of a stream is empty.
  volatile boolean withholdsRecords;

  private final DynamoClient upstream;
  private final int shardRecords;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong requests = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, ImitatedStream> streams = new ConcurrentHashMap<>();

  /// @param shardRecords the number of records after which a shard rolls over
  public AwsLikeProxy(DynamoClient upstream, int shardRecords) throws IOException {
    this.upstream = upstream;
    this.shardRecords = shardRecords;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public int rollovers() {
    return streams.values().stream().mapToInt(ImitatedStream::rollovers).sum();
  }

  void expireIterators() {
    streams.values().forEach(stream -> stream.generation.incrementAndGet());
  }

  /// See [ImitatedStream#emptyFrom].
  void emptyFrom(int position) {
    streams.values().forEach(stream -> stream.emptyFrom = position);
  }

  /// Removes all records from all streams.
  void trim() throws ClientException, InterruptedException {
    lock.lock();
    try {
      for (ImitatedStream stream : streams.values()) {
        stream.trim();
      }
    } finally {
      lock.unlock();
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      int status = 200;
      AttributeValue response;
      try {
        response =
            respond(
                exchange.getRequestHeaders().getFirst("X-Amz-Target"),
                (AttributeValue.M) JsonText.parse(exchange.getRequestBody().readAllBytes()));
      } catch (ClientException e) {
        status = e.status() == 0 ? 500 : e.status();
        response = object("__type", "#" + e.code(), "message", e.reason());
      }
      byte[] body = JsonText.bytes(response);
      // A reused connection would add the delay of Nagle's algorithm to each response.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    } catch (SyntaxException | InterruptedException e) {
      throw new IOException(e);
    }
  }

  private AttributeValue respond(String target, AttributeValue.M request)
      throws ClientException, InterruptedException {
    String operation = target.substring(target.indexOf('.') + 1);
    long number = requests.incrementAndGet();
    if (number % 11 == 0) {
      throw new ClientException("ThrottlingException", "Rate exceeded", 400, false);
    }
    interceptor.before(operation, request);
    if (target.startsWith(Endpoint.STREAMS)) {
      return stream(operation, request.values());
    }
    return operation.startsWith("Batch") && number % 3 == 0
        ? halfOfBatch(operation, request)
        : forward(operation, request);
  }

  private AttributeValue.M forward(String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    if (List.of("TagResource", "UntagResource").contains(operation)) {
      client().callRaw(operation, JsonText.bytes(request));
      return object();
    }
    return AttributeValue.M.of(client().call(operation, request.values()));
  }

  private DynamoClient client() {
    return upstream.withRetryTimeout(Duration.ofSeconds(30));
  }

  private AttributeValue halfOfBatch(String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    var table = members(request.values().get("RequestItems")).entrySet().iterator().next();
    boolean isWrite = operation.equals("BatchWriteItem");
    List<AttributeValue> all =
        elements(isWrite ? table.getValue() : members(table.getValue()).get("Keys"));
    if (all.size() == 1) {
      return forward(operation, request);
    }
    Function<List<AttributeValue>, AttributeValue> part =
        list ->
            object(table.getKey(), isWrite ? list : object("Keys", list, "ConsistentRead", true));
    int half = all.size() / 2;
    Map<String, AttributeValue> first = new HashMap<>(request.values());
    first.put("RequestItems", part.apply(all.subList(0, half)));
    Map<String, AttributeValue> response =
        new HashMap<>(forward(operation, AttributeValue.M.of(first)).values());
    String member = isWrite ? "UnprocessedItems" : "UnprocessedKeys";
    boolean isProcessed = members(response.get(member)).isEmpty();
    response.put(member, part.apply(all.subList(isProcessed ? half : 0, all.size())));
    return AttributeValue.M.of(response);
  }

  private AttributeValue stream(String operation, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    String iterator = text(request.get("ShardIterator"));
    String arn = text(request.get("StreamArn")) + iterator.replaceFirst("\\|.*", "");
    lock.lock();
    try {
      ImitatedStream stream =
          streams.computeIfAbsent(
              arn, _ -> new ImitatedStream(client(), arn, new SplittableRandom(1), shardRecords));
      return switch (operation) {
        case "DescribeStream" -> stream.describe(request);
        case "GetShardIterator" -> stream.iterator(request);
        default -> stream.records(iterator, withholdsRecords);
      };
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
