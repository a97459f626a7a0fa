package dev.evenkeel.suite;

import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.suite.Workpiece.Subject;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The requests of the [Survey], one at a time on one connection. In a body, `'` stands for `"`,
/// `$` for the table's name, and `%%` for a number that changes with each request.
final class SurveyedRequests {
  private static final int STORED = 1_000;
  private static final String KEY = "'p':{'S':'shop'},'s':{'N':'7'}";
  private static final String SHOP =
      "'KeyConditionExpression':'p = :p','ExpressionAttributeValues':{':p':{'S':'shop'}}";

  private SurveyedRequests() {}

  static List<Workpiece> all() {
    return Stream.of(items(), reads(), batches(), tables()).flatMap(List::stream).toList();
  }

  private static List<Workpiece> items() {
    return List.of(
        put("PutItem of 20 numbers", n -> each(20 * n, i -> "'n" + i + "':{'N':'%%." + i + "'}")),
        put("PutItem of 30 KB of binary data", n -> "'b':{'B':'" + base64(30_000 * n) + "'}"),
        put(
            "PutItem of a string of 25 KB with escapes",
            n -> "'t':{'S':'" + "a \\\\ b\\n\\u00e9 cde".repeat(2_000 * n) + "'}"),
        put(
            "PutItem of a list of 50 maps",
            n ->
                "'l':{'L':["
                    + each(50 * n, i -> "{'M':{'id':{'N':'" + i + "'},'on':{'BOOL':true}}}")
                    + "]}"),
        put(
            "PutItem of a set of 100 strings",
            n -> "'t':{'SS':[" + each(100 * n, i -> "'tag-" + i * 7_919 % 1_009 + "'") + "]}"),
        request(
            "UpdateItem with a condition and 10 assignments",
            "UpdateItem",
            n ->
                "{'TableName':'$','Key':{"
                    + KEY
                    + "},'ConditionExpression':'attribute_exists(p)','UpdateExpression':'SET "
                    + each(10 * n, i -> "v" + i + " = :v")
                    + "','ExpressionAttributeValues':{':v':{'N':'%%'}}}"),
        request(
            "ExecuteStatement that updates 5 attributes",
            "ExecuteStatement",
            n ->
                "{'Statement':'UPDATE $ SET "
                    + each(5 * n, i -> "v" + i + " = %%")
                    + " WHERE p = ? AND s = 7','Parameters':[{'S':'shop'}]}"));
  }

  private static List<Workpiece> reads() {
    return List.of(
        request(
            "GetItem with 10 projected paths",
            "GetItem",
            n ->
                "{'TableName':'$','ConsistentRead':true,'Key':{"
                    + KEY
                    + "},'ProjectionExpression':'"
                    + each(10 * n, i -> "a" + i)
                    + "'}"),
        request(
            "Query of 100 items",
            "Query",
            n -> "{'TableName':'$'," + SHOP + ",'Limit':" + 100 * n + "}"),
        request(
            "Query of 100 items, backwards",
            "Query",
            n -> "{'TableName':'$'," + SHOP + ",'ScanIndexForward':false,'Limit':" + 100 * n + "}"),
        request(
            "Scan of 100 items with a filter",
            "Scan",
            n ->
                "{'TableName':'$','FilterExpression':'contains(a0, :t)','ExpressionAttributeValues':{':t':{'S':'77'}},'Limit':"
                    + 100 * n
                    + "}"),
        request(
            "ExecuteStatement that selects 100 items",
            "ExecuteStatement",
            n ->
                "{'Statement':'SELECT * FROM $ WHERE p = ? AND s < "
                    + 100 * n
                    + "','Parameters':[{'S':'shop'}]}"),
        request(
            "BatchGetItem of 10 keys",
            "BatchGetItem",
            n ->
                "{'RequestItems':{'$':{'Keys':["
                    + each(10 * n, i -> "{'p':{'S':'shop'},'s':{'N':'" + i + "'}}")
                    + "]}}}"),
        request(
            "TransactGetItems of 10 items in two tables",
            "TransactGetItems",
            n ->
                "{'TransactItems':["
                    + each(
                        10 * n,
                        i ->
                            "{'Get':{'TableName':'"
                                + either(i)
                                + "','Key':{'p':{'S':'shop'},'s':{'N':'"
                                + i
                                + "'}}}}")
                    + "]}"));
  }

  private static List<Workpiece> batches() {
    return List.of(
        request("BatchWriteItem of 2 items", "BatchWriteItem", n -> batch(0, 2 * n)),
        request(
            "BatchWriteItem of 2 items with a stream",
            "BatchWriteItem",
            table -> table.stream("NEW_AND_OLD_IMAGES"),
            n -> batch(0, 2 * n)),
        request(
            "BatchWriteItem of 2 items with five global indexes",
            "BatchWriteItem",
            SurveyedRequests::indexed,
            n -> batch(0, 2 * n)),
        request(
            "BatchWriteItem of 2 items with a local index",
            "BatchWriteItem",
            table -> table.local("local", "a0:S", "ALL"),
            n -> batch(0, 2 * n)),
        request(
            "TransactWriteItems of 2 items in one partition",
            "TransactWriteItems",
            n -> transaction(2 * n, _ -> "$")),
        request(
            "TransactWriteItems of 10 items in two tables",
            "TransactWriteItems",
            n -> transaction(10 * n, SurveyedRequests::either)));
  }

  private static List<Workpiece> tables() {
    return List.of(
        Workpiece.besidePeer(
            "DescribeTable with 2 indexes",
            (subject, table, scale) -> {
              NewTable created = NewTable.of(table, "p:S");
              IntStream.range(0, 2 * scale)
                  .forEach(i -> created.global("index" + i, "a" + i + ":S", "KEYS_ONLY"));
              subject.server().call("CreateTable", created.json());
              Tables.awaitActive(subject.server(), table);
              return repeat(subject, "DescribeTable", Tables.named(table));
            }),
        Workpiece.besidePeer("GetRecords of 100 records", SurveyedRequests::records));
  }

  private static Workpiece.Trial records(Subject subject, String table, int scale)
      throws IOException, BenchFailure {
    Server server = subject.server();
    fill(server, NewTable.of(table, "p:S s:N").stream("NEW_IMAGE"), table, STORED);
    String streams = "DynamoDBStreams_20120810.";
    String arn =
        Transfers.member(server.call("DescribeTable", Tables.named(table)), "LatestStreamArn");
    String shards = server.call(streams + "DescribeStream", "{\"StreamArn\":\"" + arn + "\"}");
    for (MatchResult shard :
        Pattern.compile("\"ShardId\":\"[^\"]+\"").matcher(shards).results().toList()) {
      String iterator =
          Transfers.member(
              server.call(
                  streams + "GetShardIterator",
                  Json.quoted(
                      "{'StreamArn':'"
                          + arn
                          + "','ShardIteratorType':'TRIM_HORIZON',"
                          + shard.group()
                          + "}")),
              "ShardIterator");
      String request =
          Json.quoted("{'ShardIterator':'" + iterator + "','Limit':" + 100 * scale + "}");
      if (server.call(streams + "GetRecords", request).contains("NewImage")) {
        return repeat(subject, streams + "GetRecords", request);
      }
    }
    throw new BenchFailure("no shard of %s has a record", table);
  }

  private static NewTable indexed(NewTable table) {
    IntStream.range(0, 5).forEach(i -> table.global("index" + i, "a" + i + ":S", "ALL"));
    return table;
  }

  private static String either(int number) {
    return number % 2 == 0 ? "$" : "$-other";
  }

  private static String item(int number) {
    return "{'p':{'S':'shop'},'s':{'N':'"
        + number
        + "'},"
        + each(5, i -> "'a" + i + "':{'S':'value " + i * number + " of %%'}")
        + "}";
  }

  private static String batch(int first, int count) {
    return "{'RequestItems':{'$':["
        + each(count, i -> "{'PutRequest':{'Item':" + item(first + i) + "}}")
        + "]}}";
  }

  private static String transaction(int count, IntFunction<String> table) {
    return "{'ClientRequestToken':'$-%%','TransactItems':["
        + each(count, i -> "{'Put':{'TableName':'" + table.apply(i) + "','Item':" + item(i) + "}}")
        + "]}";
  }

  private static String base64(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String each(int count, IntFunction<String> element) {
    return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
  }

  private static Workpiece put(String name, IntFunction<String> attributes) {
    return request(
        name,
        "PutItem",
        n ->
            "{'TableName':'$','Item':{'p':{'S':'put'},'s':{'N':'0'},'v':{'N':'%%'},"
                + attributes.apply(n)
                + "}}");
  }

  private static Workpiece request(String name, String operation, IntFunction<String> body) {
    return request(name, operation, UnaryOperator.identity(), body);
  }

  private static Workpiece request(
      String name, String operation, UnaryOperator<NewTable> shape, IntFunction<String> body) {
    return Workpiece.besidePeer(
        name,
        (subject, table, scale) -> {
          String request = Json.quoted(body.apply(scale));
          for (String filled :
              request.contains("$-other") ? List.of(table, table + "-other") : List.of(table)) {
            fill(
                subject.server(),
                shape.apply(NewTable.of(filled, "p:S s:N")),
                filled,
                STORED * scale / 10);
          }
          return repeat(subject, operation, request.replace("$", table));
        });
  }

  private static void fill(Server server, NewTable table, String name, int items)
      throws IOException, BenchFailure {
    server.call("CreateTable", table.json());
    Tables.awaitActive(server, name);
    for (int first = 0; first < items; first += Requests.BATCH) {
      server.call("BatchWriteItem", Json.quoted(batch(first, Requests.BATCH).replace("$", name)));
    }
  }

  /// The connection closes with its server.
  static Workpiece.Trial repeat(Subject subject, String operation, String body)
      throws IOException, BenchFailure {
    Client client = new Client(subject.server()::port);
    AtomicLong sent = new AtomicLong();
    return Workpiece.repeated(
        subject,
        () -> client.call(operation, body.replace("%%", Long.toString(sent.incrementAndGet()))));
  }
}
