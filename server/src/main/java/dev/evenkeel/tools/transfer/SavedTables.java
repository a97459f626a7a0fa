package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.elements;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.template.TableDefinition;
import dev.evenkeel.tools.transfer.InitialTables.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A copy in memory of a server's tables, items and triggers, read and written through its API.
/// Immutable once it has been taken.
public final class SavedTables {
  private static final long BYTES_MAX = 64 << 20;
  private static final int TABLES_AT_ONCE = 16;
  private static final Duration PAUSE = Duration.ofMillis(10);

  /// Together with the pause, this allows a minute without progress.
  private static final int ATTEMPTS_MAX = 6_000;

  private static final List<String> TRIGGER_OPTIONS =
      List.of(
          "BatchSize",
          "MaximumBatchingWindowInSeconds",
          "ParallelizationFactor",
          "MaximumRetryAttempts",
          "MaximumRecordAgeInSeconds",
          "BisectBatchOnFunctionError",
          "FunctionResponseTypes",
          "FilterCriteria",
          "DestinationConfig");

  /// @param batches the JSON of each `RequestItems`, which is much smaller than its values
  /// @param triggers the requests that create them, without the stream's ARN
  private record Table(
      TableDefinition definition,
      List<AttributeValue> tags,
      List<byte[]> batches,
      List<Map<String, AttributeValue>> triggers,
      @Nullable DestinationSetup destination) {}

  private final List<Table> tables = new ArrayList<>();
  private final long freeBytes;
  private long bytes;

  private SavedTables(long freeBytes) {
    this.freeBytes = freeBytes;
  }

  /// Blocks. Writes that arrive meanwhile may be missing.
  ///
  /// @param freeBytes the heap that the copy may take
  public static SavedTables take(Server server, long freeBytes)
      throws ClientException, InterruptedException {
    SavedTables saved = new SavedTables(freeBytes);
    List<AttributeValue> triggers =
        list(
            server,
            "Lambda.ListEventSourceMappings",
            Map.of(),
            "EventSourceMappings",
            "NextMarker",
            "Marker");
    for (AttributeValue name :
        list(
            server,
            "ListTables",
            Map.of(),
            "TableNames",
            "LastEvaluatedTableName",
            "ExclusiveStartTableName")) {
      Map<String, AttributeValue> table = InitialTable.describe(text(name), server);
      String status = text(table.get("TableStatus"));
      if (status.equals("CREATING")) {
        throw new ClientException(
            "ValidationException",
            "table " + text(name) + " is still being created; wait until it is active");
      }
      if (!table.isEmpty() && !status.equals("DELETING") && !InternalTable.isName(text(name))) {
        saved.add(table, triggers, server);
      }
    }
    return saved;
  }

  private void add(Map<String, AttributeValue> table, List<AttributeValue> triggers, Server server)
      throws ClientException, InterruptedException {
    String name = text(table.get("TableName"));
    Map<String, AttributeValue> expiry =
        members(
            server
                .call("DescribeTimeToLive", object("TableName", name))
                .get("TimeToLiveDescription"));
    Map<String, AttributeValue> tagged =
        Map.of("ResourceArn", new AttributeValue.S(text(table.get("TableArn"))));
    String stream =
        table.containsKey("StreamSpecification") ? text(table.get("LatestStreamArn")) : "";
    tables.add(
        new Table(
            new TableDefinition(
                TableDefinition.toRequest(table),
                text(expiry.get("TimeToLiveStatus")).startsWith("ENABL")
                    ? object("Enabled", true, "AttributeName", text(expiry.get("AttributeName")))
                    : null),
            list(server, "ListTagsOfResource", tagged, "Tags", "NextToken", "NextToken"),
            batches(name, server),
            triggers.stream()
                .map(Responses::members)
                .filter(each -> text(each.get("EventSourceArn")).equals(stream))
                .map(SavedTables::trigger)
                .toList(),
            DestinationSetup.of(name, server)));
  }

  /// The function has already received the saved items, so its trigger starts after them.
  private static Map<String, AttributeValue> trigger(Map<String, AttributeValue> mapping) {
    Map<String, AttributeValue> request = new HashMap<>(mapping);
    request.keySet().retainAll(TRIGGER_OPTIONS);
    request.putAll(
        object(
                "FunctionName",
                text(mapping.get("FunctionArn")),
                "StartingPosition",
                "LATEST",
                "Enabled",
                !text(mapping.get("State")).startsWith("Disabl"))
            .values());
    return request;
  }

  private List<byte[]> batches(String table, Server server)
      throws ClientException, InterruptedException {
    List<byte[]> batches = new ArrayList<>();
    Map<String, AttributeValue> scan =
        new HashMap<>(
            object(
                    "TableName",
                    table,
                    "ConsistentRead",
                    true,
                    "Limit",
                    Limits.BATCH_WRITE_REQUESTS_MAX)
                .values());
    while (true) {
      Map<String, AttributeValue> page = callPatiently(server, "Scan", AttributeValue.M.of(scan));
      List<AttributeValue.M> puts =
          elements(page.get("Items")).stream()
              .map(item -> object("PutRequest", object("Item", item)))
              .toList();
      if (!puts.isEmpty()) {
        batches.add(JsonText.bytes(object(table, puts)));
        bytes += batches.getLast().length;
      }
      if (bytes > BYTES_MAX) {
        throw new ClientException(
            "ValidationException", "the items have more than " + (BYTES_MAX >> 20) + " MB");
      }
      if (bytes > freeBytes) {
        throw new ClientException(
            "ValidationException", "there is no memory for a copy of the items; raise --memory");
      }
      @Nullable AttributeValue last = page.get("LastEvaluatedKey");
      if (last == null) {
        return batches;
      }
      scan.put("ExclusiveStartKey", last);
    }
  }

  /// Returns the elements of the member `list` from all pages.
  private static List<AttributeValue> list(
      Server server,
      String operation,
      Map<String, AttributeValue> first,
      String list,
      String last,
      String start)
      throws ClientException, InterruptedException {
    List<AttributeValue> all = new ArrayList<>();
    Map<String, AttributeValue> request = new HashMap<>(first);
    while (true) {
      Map<String, AttributeValue> page =
          callPatiently(server, operation, AttributeValue.M.of(request));
      all.addAll(elements(page.get(list)));
      if (text(page.get(last)).isEmpty()) {
        return all;
      }
      request.put(start, new AttributeValue.S(text(page.get(last))));
    }
  }

  /// Returns the size of the items.
  public long bytes() {
    return bytes;
  }

  /// Fills a server that has no tables. Blocks.
  public void load(Server server) throws ClientException, InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(TABLES_AT_ONCE, Thread.ofVirtual().factory())) {
      List<Callable<String>> loads = new ArrayList<>();
      tables.forEach(table -> loads.add(() -> load(table, server)));
      List<Future<String>> streams = threads.invokeAll(loads);
      for (int i = 0; i < tables.size(); i++) {
        AttributeValue stream = new AttributeValue.S(streams.get(i).get());
        for (Map<String, AttributeValue> trigger : tables.get(i).triggers) {
          Map<String, AttributeValue> request = new HashMap<>(trigger);
          request.put("EventSourceArn", stream);
          server.call("Lambda.CreateEventSourceMapping", AttributeValue.M.of(request));
        }
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ClientException error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /// Returns the ARN of the table's stream, or an empty string.
  private static String load(Table table, Server server)
      throws ClientException, InterruptedException, SyntaxException {
    String name = table.definition.name();
    server.call("CreateTable", AttributeValue.M.of(table.definition.request()));
    Map<String, AttributeValue> created = InitialTable.describe(name, server);
    while (text(created.get("TableStatus")).equals("CREATING")) {
      Thread.sleep(PAUSE);
      created = InitialTable.describe(name, server);
    }
    for (byte[] batch : table.batches) {
      write(members(JsonText.parse(batch)), server);
    }
    @Nullable AttributeValue expiry = table.definition.expiry();
    if (expiry != null) {
      server.call("UpdateTimeToLive", object("TableName", name, TableDefinition.EXPIRY, expiry));
    }
    if (table.destination != null) {
      // The data stream has already received the saved items. A failure shows in the destination's
      // status.
      var _ = table.destination.enable(server);
    }
    // A tag can make the table throttle, so the tags follow the items.
    if (!table.tags.isEmpty()) {
      server.call(
          "TagResource", object("ResourceArn", text(created.get("TableArn")), "Tags", table.tags));
    }
    return text(created.get("LatestStreamArn"));
  }

  private static void write(Map<String, AttributeValue> batch, Server server)
      throws ClientException, InterruptedException {
    for (Map<String, AttributeValue> rest = batch; !rest.isEmpty(); ) {
      AttributeValue request = object("RequestItems", AttributeValue.M.of(rest));
      rest = members(callPatiently(server, "BatchWriteItem", request).get("UnprocessedItems"));
    }
  }

  private static Map<String, AttributeValue> callPatiently(
      Server server, String operation, AttributeValue request)
      throws ClientException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return server.call(operation, request);
      } catch (ClientException e) {
        if (!e.isThrottled() || attempt == ATTEMPTS_MAX) {
          throw e;
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
