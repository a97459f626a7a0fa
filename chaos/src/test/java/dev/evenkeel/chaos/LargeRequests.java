package dev.evenkeel.chaos;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Valid requests of every data operation that are at the API's limits, or that become large in the
/// server. Bodies use `'` in place of `"`.
final class LargeRequests {
  private static final int ITEMS = 100;
  private static final int DOCUMENTS = 400;
  private static final int VALUE_BYTES = 409_000;

  /// Takes about 30 times its size as objects.
  private static final String DENSE = "{'L':[" + join(100_000, _ -> "{'M':{}}") + "]}";

  /// Takes three times its size when stored.
  private static final String NUMBERS = "{'L':[" + join(9_000, _ -> "{'N':'1E125'}") + "]}";

  /// Takes six times its size as JSON.
  private static final String ESCAPES = string("\\u0001".repeat(VALUE_BYTES));

  private final String text;
  private final List<Kind> kinds = new ArrayList<>();

  /// @param body returns one of several variants, which use different items
  /// @param alone a regular expression for the response when the server is idle; empty for a
  ///   success
  record Kind(String name, String operation, IntFunction<String> body, String alone) {}

  LargeRequests(Random random) {
    byte[] bytes = new byte[VALUE_BYTES / 4 * 3];
    random.nextBytes(bytes);
    this.text = Base64.getEncoder().encodeToString(bytes);
  }

  /// Returns the bodies that create the tables.
  static List<String> tables() {
    String all = "'Projection':{'ProjectionType':'ALL'}";
    String keys =
        "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'s','KeyType':'RANGE'}]";
    String table =
        "{'TableName':'%s','BillingMode':'PAY_PER_REQUEST',"
            + keys
            + ",'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},{'AttributeName':'s','AttributeType':'S'}]%s}";
    String stream =
        ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}";
    return List.of(
        table.formatted("large", ""),
        table.formatted("dense", ""),
        table.formatted("streamed", stream),
        table.formatted(
            "indexed",
            ",'GlobalSecondaryIndexes':["
                + join(20, i -> "{'IndexName':'index%d',%s,%s}".formatted(i, keys, all))
                + "]"),
        table.formatted(
            "documents",
            ",'VectorIndexes':[{'IndexName':'nearest','Dimensions':1,'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'EUCLIDEAN',"
                + all
                + "}]"));
  }

  /// Returns the bodies that put the initial items.
  Stream<String> items() {
    return Stream.of(
            IntStream.range(0, ITEMS).mapToObj(i -> put("large", i, string(text))),
            IntStream.range(0, 8).mapToObj(i -> put("dense", i, DENSE)),
            IntStream.range(0, 8).mapToObj(i -> put("streamed", i, ESCAPES)),
            IntStream.range(0, DOCUMENTS)
                .mapToObj(i ->
                    put(
                        "documents",
                        i,
                        string(text.substring(0, 150_000)) + ",'e':{'L':[{'N':'" + i + "'}]}")))
        .flatMap(each -> each)
        .map(members -> "{" + members + "}");
  }

  /// @param iterators of the stream's shards
  List<Kind> kinds(List<String> iterators) {
    addExpressions();
    addReads(iterators);
    addWrites();
    addStatements();
    return kinds;
  }

  private void addExpressions() {
    String in = String.join(" OR ", Collections.nCopies(12, "a IN (" + join(100, _ -> ":v") + ")"));
    String value = values(string(text));
    add(
        "a repeated value in a filter",
        "Scan",
        _ -> "{'TableName':'large','FilterExpression':'%s',%s}".formatted(in, value));
    add(
        "a repeated value in a transaction",
        "TransactWriteItems",
        n ->
            transaction(
                2,
                i ->
                    "'ConditionCheck':{%s,'ConditionExpression':'%s',%s}"
                        .formatted(key("large", 2 * n + i), in, value)));
    add(
        "a repeated name",
        "Scan",
        _ ->
            "{'TableName':'large','FilterExpression':'%s','ExpressionAttributeNames':{'#n':'%s'}}"
                .formatted(in.replace(":v", "#n"), text.substring(0, 65_535)));
    add(
        "many appends",
        "UpdateItem",
        n ->
            "{%s,'UpdateExpression':'SET %s'}"
                .formatted(key("dense", n % 8), join(140, i -> "b" + i + " = list_append(a, a)")),
        "maximum allowed size");
    add(
        "a dense value",
        "Scan",
        _ -> "{'TableName':'dense','FilterExpression':'a <> :v',%s}".formatted(values(DENSE)));
    add(
        "many dense values",
        "TransactWriteItems",
        _ ->
            transaction(
                10,
                i ->
                    "'ConditionCheck':{%s,'ConditionExpression':'a <> :v',%s}"
                        .formatted(key("large", i), values(DENSE))),
        "--memory");
    add(
        "a filter on dense items",
        "Scan",
        _ ->
            "{'TableName':'dense','FilterExpression':'size(a) < :v',%s}"
                .formatted(values("{'N':'1'}")));
    add(
        "a long legacy condition",
        "Scan",
        _ ->
            "{'TableName':'large','ScanFilter':{'s':{'ComparisonOperator':'IN','AttributeValueList':[%s]}}}"
                .formatted(join(60_000, i -> string("v" + i))));
  }

  private void addReads(List<String> iterators) {
    String search =
        "{'TableName':'documents','IndexName':'nearest','TopK':%d,'SearchVector':[{'N':'%d'}]}";
    add("100 documents", "SearchVectors", n -> search.formatted(100, n), "--memory");
    add("20 documents", "SearchVectors", n -> search.formatted(20, n));
    add("a large item", "GetItem", n -> "{" + key("large", n) + "}");
    add(
        "a projection of a dense item",
        "GetItem",
        n -> "{" + key("dense", n % 8) + ",'ProjectionExpression':'a[9]'}");
    add(
        "a full page",
        "Query",
        n ->
            "{'TableName':'large','KeyConditionExpression':'p = :v',%s}"
                .formatted(values(string("" + n % 25))));
    add(
        "100 large items",
        "BatchGetItem",
        _ ->
            "{'RequestItems':{'large':{'Keys':[%s]}}}"
                .formatted(join(ITEMS, i -> "{" + key(i) + "}")));
    add(
        "4 MB of items",
        "TransactGetItems",
        n -> transaction(10, i -> "'Get':{" + key("large", n + i) + "}"),
        "--memory");
    add(
        "40 MB of items",
        "TransactGetItems",
        _ -> transaction(ITEMS, i -> "'Get':{" + key("large", i) + "}"),
        "response is too large");
    add(
        "large images",
        "GetRecords",
        n -> "{'ShardIterator':'" + iterators.get(n % iterators.size()) + "'}");
  }

  private void addWrites() {
    String count = ",'UpdateExpression':'ADD n :v'," + values("{'N':'1'}");
    String fails =
        ",'ConditionExpression':'attribute_not_exists(a)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'";
    add(
        "a replaced item",
        "PutItem",
        n -> "{" + put("large", n, string(text)) + ",'ReturnValues':'ALL_OLD'}");
    add("20 indexes", "PutItem", n -> "{" + put("indexed", n % 16, string(text)) + "}");
    add(
        "a large set",
        "PutItem",
        n ->
            "{"
                + put("large", -1 - n % 4, "{'NS':[" + join(100_000, i -> "'" + i + "'") + "]}")
                + "}");
    add(
        "an item with a trigger",
        "UpdateItem",
        n -> "{" + key("streamed", n % 8) + count + ",'ReturnValues':'ALL_NEW'}");
    add(
        "a dense item",
        "UpdateItem",
        n -> "{" + key("dense", n % 8) + ",'UpdateExpression':'SET a[0] = a[1]'}");
    add(
        "a failed condition",
        "DeleteItem",
        n -> "{" + key("large", n) + fails + "}",
        "ConditionalCheckFailed");
    add("25 large items", "BatchWriteItem", _ -> batch(i -> item(i, string(text))));
    add(
        "25 items of long numbers",
        "BatchWriteItem",
        _ -> batch(i -> item(-1 - i, NUMBERS)),
        "--memory");
    add(
        "4 MB of puts",
        "TransactWriteItems",
        n ->
            transaction(
                10, i -> "'Put':{" + put("streamed", 10 + n % 4 * 10 + i, string(text)) + "}"));
    add(
        "4 MB of updates",
        "TransactWriteItems",
        n -> transaction(10, i -> "'Update':{" + key("large", 10 * n + i) + count + "}"));
    add(
        "40 MB of updates",
        "TransactWriteItems",
        _ -> transaction(ITEMS, i -> "'Update':{" + key("large", i) + count + "}"),
        "4MB|--memory");
    add(
        "many failed conditions",
        "TransactWriteItems",
        n -> transaction(6, i -> "'Delete':{" + key("large", n + i) + fails + "}"),
        "ConditionalCheckFailed");
  }

  private void addStatements() {
    String update = "UPDATE large SET n = 1";
    add("a full page", "ExecuteStatement", _ -> "{'Statement':'SELECT * FROM \\'large\\''}");
    add(
        "25 reads",
        "BatchExecuteStatement",
        n -> "{'Statements':[" + join(25, i -> statement("SELECT * FROM large", n + i, "")) + "]}");
    add(
        "25 updates",
        "BatchExecuteStatement",
        n ->
            "{'Statements':["
                + join(25, i -> statement(update, n + i, " RETURNING ALL OLD *"))
                + "]}");
    add(
        "4 MB of updates",
        "ExecuteTransaction",
        n -> "{'TransactStatements':[" + join(10, i -> statement(update, 10 * n + i, "")) + "]}");
  }

  private void add(String name, String operation, IntFunction<String> body) {
    add(name, operation, body, "");
  }

  private void add(String name, String operation, IntFunction<String> body, String alone) {
    kinds.add(new Kind(operation + " with " + name, operation, body, alone));
  }

  private static String statement(String start, int number, String end) {
    return "{'Statement':'%s WHERE p = ? AND s = ?%s','Parameters':[{'S':'%d'},{'S':'%d'}]}"
        .formatted(start.replace("large", "\\'large\\'"), end, number % 25, number % ITEMS);
  }

  private static String transaction(int count, IntFunction<String> action) {
    return "{'TransactItems':[" + join(count, i -> "{" + action.apply(i) + "}") + "]}";
  }

  private static String batch(IntFunction<String> item) {
    return "{'RequestItems':{'large':["
        + join(25, i -> "{'PutRequest':{" + item.apply(i) + "}}")
        + "]}}";
  }

  private static String put(String table, int number, String value) {
    return "'TableName':'" + table + "'," + item(number, value);
  }

  private static String item(int number, String value) {
    return "'Item':{" + key(number) + ",'a':" + value + "}";
  }

  private static String key(String table, int number) {
    return "'TableName':'" + table + "','Key':{" + key(number % ITEMS) + "}";
  }

  private static String key(int number) {
    return "'p':{'S':'%d'},'s':{'S':'%d'}".formatted(number % 25, number);
  }

  private static String values(String value) {
    return "'ExpressionAttributeValues':{':v':" + value + "}";
  }

  private static String string(String text) {
    return "{'S':'" + text + "'}";
  }

  private static String join(int count, IntFunction<String> element) {
    return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
  }
}
