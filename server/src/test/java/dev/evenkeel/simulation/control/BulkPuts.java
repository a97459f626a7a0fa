package dev.evenkeel.simulation.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.simulation.ClientResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs bulk puts in a simulated region. A table's input is under the prefix `in/<table>/`.
public record BulkPuts(Calls calls, Bucket bucket) {
  /// The lowest rate. With it, a thousand small items take a second.
  public static final String SLOW = ",'MaxWriteRequestUnits':1024";

  public BulkPuts(Calls calls) {
    this(calls, new ExportedTables(calls).bucket());
  }

  public static String key(int number) {
    return "k%05d".formatted(number);
  }

  /// @param more further members of the record, each preceded by a comma
  public static String line(int number, String value, String more) {
    return "{'Item':{'p':{'S':'%s'},'v':{'S':'%s'}}%s}".formatted(key(number), value, more);
  }

  /// Stores an object, with `"` in place of `'`.
  public void upload(String table, String name, Stream<String> lines) {
    upload(table, name, lines.collect(Collectors.joining("\n")).replace('\'', '"').getBytes(UTF_8));
  }

  public void upload(String table, String name, byte[] content) {
    try {
      bucket.put("in/" + table + "/" + name, content);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /// Stores items with the value `bulk`, in two objects.
  public void uploadItems(String table, int items) {
    upload(table, "a", IntStream.range(0, items / 2).mapToObj(i -> line(i, "bulk", "")));
    upload(table, "b", IntStream.range(items / 2, items).mapToObj(i -> line(i, "bulk", "")));
  }

  /// @param more further members, each preceded by a comma
  public static String request(String table, String token, String more) {
    return """
    {'TableName':'%s','ClientToken':'%s',
     'InputS3Configuration':{'S3Bucket':'%s','S3KeyPrefix':'in/%1$s/','InputFormat':'DYNAMODB_JSON'},
     'OutputS3Configuration':{'S3Bucket':'%3$s','S3KeyPrefix':'out/%1$s','OutputType':['ERROR','CONDITION_CHECK_FAILURE']}%s}
    """
        .formatted(table, token, ExportedTables.BUCKET, more);
  }

  /// Returns the request that describes or cancels the new bulk put.
  public String start(String request) {
    return "{'BulkOperationArn':'%s'}"
        .formatted(Calls.member(calls.ok("StartBulkPutItems", request), "BulkOperationArn"));
  }

  public static String status(ClientResponse description) {
    return Calls.member(description, "BulkOperationStatus");
  }

  public ClientResponse awaitEnd(String job) {
    return calls.untilOk("DescribeBulkOperation", job, "EndTime");
  }

  /// Replaces the value `bulk` of an item with `client`, and returns whether it certainly has. An
  /// item that the bulk put has not written yet stays missing.
  public boolean overwrite(String table, int number) {
    return calls
        .once(
            "PutItem",
            line(
                number,
                "client",
                ",'TableName':'%s','ConditionExpression':'attribute_exists(v)'".formatted(table)))
        .isOk();
  }

  /// Returns the value of each item by key.
  public Map<String, String> items(String table) {
    Map<String, String> items = new TreeMap<>();
    String next = "";
    do {
      ClientResponse page =
          calls.ok(
              "Scan",
              "{'TableName':'%s','ConsistentRead':true,'Limit':500%s}".formatted(table, next));
      List<String> keys = page.strings("p");
      List<String> values = page.strings("v");
      for (int i = 0; i < values.size(); i++) {
        items.put(keys.get(i), values.get(i));
      }
      next =
          page.body().contains("LastEvaluatedKey")
              ? ",'ExclusiveStartKey':{'p':{'S':'%s'}}".formatted(keys.getLast())
              : "";
    } while (!next.isEmpty());
    return items;
  }

  /// Loads a table, and cancels a second bulk put.
  ///
  /// @param fault disturbs the region while the first runs
  void check(Runnable fault) {
    // An upgrade from a version that has bulk puts has left one in the list.
    int earlier = listed().size();
    calls.create("loaded");
    uploadItems("loaded", 20);
    String job = start(request("loaded", "first", ""));
    fault.run();
    assertThat(status(awaitEnd(job))).isEqualTo("COMPLETED");
    assertThat(items("loaded")).hasSize(20);
    String second = start(request("loaded", "second", ""));
    calls.okOr("ValidationException", "CancelBulkOperation", second);
    awaitEnd(second);
    assertThat(listed()).hasSize(earlier + 2);
    calls.delete("loaded");
  }

  private List<String> listed() {
    return Calls.members(calls.ok("ListBulkOperations", "{}"), "BulkOperationArn");
  }
}
