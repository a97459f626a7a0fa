package dev.evenkeel.tools.cluster;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Creates and deletes the tables that a tool uses for its own traffic. They all have the string
/// partition key [#PARTITION_KEY] and the string sort key [#SORT_KEY].
public record OwnTables(ClusterClient cluster, Timing timing) {
  public static final String PARTITION_KEY = "owner";
  public static final String SORT_KEY = "name";

  /// A table with this prefix shows that a rollout is in progress.
  public static final String ROLLOUT_PREFIX = "evenkeel-rollout-";

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  public static AttributeValue.M string(String value) {
    return object("S", value);
  }

  public static AttributeValue.M number(long value) {
    return object("N", Long.toString(value));
  }

  /// Returns a key or an item.
  ///
  /// @param attributes the names and values of the other attributes
  public static AttributeValue.M item(String owner, String name, Object... attributes) {
    return merge(object(PARTITION_KEY, string(owner), SORT_KEY, string(name)), object(attributes));
  }

  /// Returns the text of a string or number attribute, or an empty string if it is missing.
  public static String attribute(@Nullable AttributeValue item, String name) {
    Map<String, AttributeValue> typed = Responses.members(Responses.members(item).get(name));
    return Responses.text(typed.get("S")) + Responses.text(typed.get("N"));
  }

  /// Returns the two parts of an item's key, separated by a slash.
  public static String id(@Nullable AttributeValue item) {
    return attribute(item, PARTITION_KEY) + "/" + attribute(item, SORT_KEY);
  }

  public static AttributeValue.M definition(String attribute) {
    return object("AttributeName", attribute, "AttributeType", "S");
  }

  private static AttributeValue.M merge(AttributeValue.M first, AttributeValue.M second) {
    Map<String, AttributeValue> members = new LinkedHashMap<>(first.values());
    members.putAll(second.values());
    return AttributeValue.M.of(members);
  }

  /// Creates a table unless it exists, and waits until it is active.
  ///
  /// @param namesAndValues further members of the request, which replace the defaults
  public void create(String table, Object... namesAndValues)
      throws ClientException, InterruptedException {
    AttributeValue.M request =
        merge(
            object(
                "TableName",
                table,
                "BillingMode",
                "PAY_PER_REQUEST",
                "AttributeDefinitions",
                List.of(definition(PARTITION_KEY), definition(SORT_KEY)),
                "KeySchema",
                List.of(
                    object("AttributeName", PARTITION_KEY, "KeyType", "HASH"),
                    object("AttributeName", SORT_KEY, "KeyType", "RANGE"))),
            object(namesAndValues));
    repeat(
        "table " + table + " did not become active",
        () -> {
          String status = status(table);
          if (status.isEmpty()) {
            cluster.call("CreateTable", request);
          }
          return status.equals("ACTIVE");
        });
  }

  /// Deletes a table if it exists, and waits until it is gone.
  public void delete(String table) throws ClientException, InterruptedException {
    repeat(
        "table " + table + " was not deleted",
        () -> {
          String status = status(table);
          if (!status.isEmpty() && !status.equals("DELETING")) {
            cluster.call("DeleteTable", object("TableName", table));
          }
          return status.isEmpty();
        });
  }

  /// Returns the names of the tables that begin with the prefix, up to one page.
  public List<String> list(String prefix) throws ClientException, InterruptedException {
    return Responses.elements(
            cluster.call("ListTables", object("ExclusiveStartTableName", prefix)).get("TableNames"))
        .stream()
        .map(Responses::text)
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  /// Returns an empty string if the table does not exist.
  private String status(String table) throws ClientException, InterruptedException {
    try {
      Map<String, AttributeValue> response =
          cluster.call("DescribeTable", object("TableName", table));
      return Responses.text(Responses.members(response.get("Table")).get("TableStatus"));
    } catch (ClientException e) {
      if (e.isNotFound()) {
        return "";
      }
      throw e;
    }
  }

  private interface Step {
    boolean isDone() throws ClientException, InterruptedException;
  }

  private void repeat(String timeoutMessage, Step step)
      throws ClientException, InterruptedException {
    BooleanSupplier isLate = timing.timer(TIMEOUT);
    ClientException failure = new ClientException("Timeout", timeoutMessage);
    while (!isLate.getAsBoolean()) {
      try {
        if (step.isDone()) {
          return;
        }
      } catch (ClientException e) {
        // An earlier attempt may have taken effect.
        if (!e.isServerFailure() && !e.isNotFound() && !e.code().equals("ResourceInUseException")) {
          throw e;
        }
        failure = e;
      }
      timing.sleep(POLL_INTERVAL);
    }
    throw failure;
  }
}
