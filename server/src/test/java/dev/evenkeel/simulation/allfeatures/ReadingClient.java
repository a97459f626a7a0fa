package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.PagedRead;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads with every operation of the data API, while a [WritingClient] changes the items.
final class ReadingClient extends Client {
  ReadingClient(CheckedTable table) {
    super(table);
  }

  @Override
  void act() {
    switch (all.random.nextInt(10)) {
      case 0 -> getBatch(keys(3));
      case 1 -> getTogether(keys(3));
      case 2 -> searchVectors("near" + all.random.nextInt(KEYS));
      case 3, 4, 5 -> new Search().start();
      default -> get(keys(1).getFirst());
    }
  }

  private void read(
      String operation, String body, BiConsumer<Map<String, AttributeValue>, Period> check) {
    send(
        operation,
        body,
        (response, period) -> {
          if (response.isOk()) {
            check.accept(response.json(), period);
          }
        });
  }

  private void get(String key) {
    read(
        "GetItem",
        "{'TableName':'%s','Key':%s,'ConsistentRead':true}".formatted(table.name, Items.key(key)),
        (response, period) ->
            table.view.checkRead(key, all.items.value(response.get("Item")), period));
  }

  private void getBatch(List<String> keys) {
    read(
        "BatchGetItem",
        "{'RequestItems':{'%s':{'Keys':%s,'ConsistentRead':true}}}"
            .formatted(table.name, keys.stream().map(Items::key).toList()),
        (response, period) -> {
          Map<String, String> items =
              all.items.values(
                  Responses.members(response.get("Responses")).get(table.name), Items.WHOLE);
          List<String> processed = new ArrayList<>(keys);
          Responses.objects(
                  Responses.members(
                          Responses.members(response.get("UnprocessedKeys")).get(table.name))
                      .get("Keys"))
              .forEach(key -> processed.remove(Items.text(key, "p")));
          Guarantee.READS.require(
              processed.containsAll(items.keySet()), "a batch for", processed, "returns", items);
          processed.forEach(key -> table.view.checkRead(key, items.get(key), period));
        });
  }

  private void getTogether(List<String> keys) {
    List<String> gets =
        keys.stream()
            .map(key -> "{'Get':{'TableName':'%s','Key':%s}}".formatted(table.name, Items.key(key)))
            .toList();
    read(
        "TransactGetItems",
        "{'TransactItems':" + gets + "}",
        (response, period) -> {
          Map<String, String> items = new TreeMap<>();
          Iterator<Map<String, AttributeValue>> results =
              Responses.objects(response.get("Responses")).iterator();
          for (String key : keys) {
            table.view.checkRead(
                key,
                items.compute(key, (_, _) -> all.items.value(results.next().get("Item"))),
                period);
          }
          table.view.checkTransactions(items, keys::contains, period);
        });
  }

  /// The index may lag, but each result must be something that a client wrote, with its own score.
  private void searchVectors(String near) {
    send(
        "SearchVectors",
        CheckedVectors.request(table.name, near, KEYS),
        (response, _) -> {
          if (response.isOk()) {
            Map<String, String> items = CheckedVectors.items(response);
            table.view.checkWritten(items);
            CheckedVectors.check(response, near, KEYS, items);
          }
        });
  }

  /// A paged Query, Scan or `SELECT` on the table or on one of its indexes.
  private final class Search {
    /// Whether the items are fetched from the table in several slices, between which they can
    /// change.
    private final boolean isSlowFetch =
        table.schema.local() != Schema.Projection.ALL && all.random.nextBoolean();

    private final String index =
        isSlowFetch
            ? Schema.LOCAL
            : all.any(List.of("", Schema.LOCAL, Schema.LOCAL, Schema.GLOBAL));
    private final String operation =
        isSlowFetch ? "Query" : all.any(List.of("Query", "Query", "Scan", "ExecuteStatement"));
    private final boolean isGlobal = index.equals(Schema.GLOBAL);
    private final boolean isConsistent = !isGlobal && all.random.nextInt(4) > 0;
    private final boolean isForward = !operation.equals("Query") || all.random.nextBoolean();
    private final String group = all.any(List.of("even", "odd"));
    private final String someKey = keys(1).getFirst();
    private final String collection = Items.collection(someKey);
    private final long start = all.now();

    private final StringBuilder members = new StringBuilder();
    private final Map<String, String> values = new TreeMap<>();
    private BiPredicate<String, String> condition = (_, _) -> true;
    private Predicate<String> isProjected = table.schema.projected(index);
    private @Nullable String lastSortKey;

    void start() {
      members.append(
          "'ConsistentRead':%s,'Limit':%d".formatted(isConsistent, all.any(List.of(2, 5, 100))));
      if (!operation.equals("Scan")) {
        selectRange();
      }
      if (!operation.equals("ExecuteStatement")) {
        members
            .append(",'TableName':'%s'".formatted(table.name))
            .append(index.isEmpty() ? "" : ",'IndexName':'" + index + "'");
        project();
        filter();
        members.append(
            values.isEmpty() ? "" : ",'ExpressionAttributeValues':" + Items.object(values));
      }
      readPage(new PagedRead(table.view, isConsistent, condition), "");
    }

    private void selectRange() {
      String from =
          all.any(
              List.of(
                  "a", table.cluster.name(), table.cluster.name() + "-" + all.random.nextInt(10)));
      condition =
          (key, value) ->
              (isGlobal
                      ? Items.group(value).equals(group)
                      : Items.collection(key).equals(collection))
                  && sortKey(key, value).compareTo(from) >= 0;
      values.put(":h", Items.string(isGlobal ? group : collection));
      values.put(":s", Items.string(from));
      String range = "%s = :h AND %s >= :s".formatted(isGlobal ? "g" : "h", sortKey("p", "v"));
      members.append(
          operation.equals("Query")
              ? ",'KeyConditionExpression':'%s','ScanIndexForward':%s".formatted(range, isForward)
              : ",'Statement':'SELECT * FROM %s%s WHERE %s','Parameters':%s"
                  .formatted(
                      quotedName(),
                      index.isEmpty() ? "" : ".\\'" + index + "\\'",
                      range.replaceAll(":.", "?"),
                      values.values()));
    }

    /// A local index fetches the attributes that it does not have from the table.
    private void project() {
      int choice = all.random.nextInt(isSlowFetch ? 2 : 3);
      if (choice == 0) {
        members.append(",'ProjectionExpression':'p, v, g'");
        isProjected = List.of("p", "v", "g")::contains;
      } else if (choice == 1 && !isGlobal) {
        members.append(",'Select':'ALL_ATTRIBUTES'");
        isProjected = Items.WHOLE;
      }
    }

    private void filter() {

      if ((!isSlowFetch && all.random.nextBoolean()) || (!isGlobal && !isProjected.test("g"))) {
        return;
      }
      // A query may filter only on the attributes that its index projects.
      String name =
          isGlobal
              ? "h"
              : operation.equals("Scan") || table.schema.projected(index).test("g") ? "g" : "p";
      BinaryOperator<String> attribute =
          (key, value) ->
              switch (name) {
                case "h" -> Items.collection(key);
                case "g" -> Items.group(value);
                default -> key;
              };
      String excluded = name.equals("g") ? group : attribute.apply(someKey, "");
      // A negation also passes an item whose attributes are missing.
      members.append(
          ",'FilterExpression':'NOT (%s)'"
              .formatted(isSlowFetch ? longEquality(name, ":f") : equality(name, ":f")));
      values.put(":f", Items.string(excluded));
      condition = condition.and((key, value) -> !attribute.apply(key, value).equals(excluded));
    }

    private String sortKey(String key, String value) {
      return index.isEmpty() ? key : value;
    }

    /// Repeats a page after a server error, so that a read can span a fault.
    private void readPage(PagedRead read, String continuation) {
      exchange(
          operation,
          "{" + members + continuation + "}",
          (response, period) -> {
            if (!response.isOk()) {
              boolean isRepeated =
                  isRunning() && (response.isUnknown() || response.isServerError());
              if (isRepeated) {
                all.simulator.after(
                    100 * Calls.MILLI, "client", () -> readPage(read, continuation));
              }
              return !isRepeated;
            }
            Map<String, AttributeValue> page = response.json();
            Responses.objects(page.get("Items")).forEach(item -> check(read, item, period));
            String next =
                operation.equals("ExecuteStatement") && !page.containsKey("NextToken")
                    ? ""
                    : Items.continuation(page);
            if (next.isEmpty()) {
              read.checkEnd(all.since(start));
              return true;
            }
            if (isRunning()) {
              readPage(read, next);
            }
            return !isRunning();
          });
    }

    private void check(PagedRead read, Map<String, AttributeValue> item, Period page) {
      String key = Items.text(item, "p");
      String value = all.items.value(item, isProjected);
      read.checkItem(key, value, page);
      String sortKey = sortKey(key, value);
      if (lastSortKey != null && !operation.equals("Scan")) {
        Guarantee.READS.require(
            Integer.signum(sortKey.compareTo(lastSortKey)) == (isForward ? 1 : -1),
            "a query of",
            table.view,
            page,
            "returns",
            sortKey,
            "after",
            lastSortKey);
      }
      lastSortKey = sortKey;
    }
  }
}
