package dev.evenkeel.chaos.soak;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.kit.Json;
import dev.evenkeel.simulation.control.Shards;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sends requests to the nodes of a region. JSON uses `'` for `"`. Thread-safe.
final class Calls {
  /// How long a job, a recovery or a convergence may take.
  static final Duration LIMIT = Duration.ofMinutes(4);

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETRY_DELAY = Duration.ofMillis(400);

  private static final String[] REPEATED_UPDATE = {
    "ResourceInUseException",
    "ResourceNotFoundException",
    "ValidationException",
    "LimitExceededException"
  };

  private final List<Target> nodes;
  private final LongAdder sent;

  /// A step or a check.
  interface Check {
    void run() throws Exception;
  }

  /// @param sent counts the requests
  Calls(List<Target> nodes, LongAdder sent) {
    this.nodes = nodes;
    this.sent = sent;
  }

  /// Repeats a check while it reports that one of the guarantees does not hold yet. Any other
  /// failure ends it.
  static void eventually(Set<Guarantee> pending, Check check) throws Exception {
    long start = System.nanoTime();
    while (true) {
      try {
        check.run();
        return;
      } catch (Guarantee.Violation e) {
        if (!pending.contains(e.guarantee) || System.nanoTime() - start > LIMIT.toNanos()) {
          throw e;
        }
      }
      Thread.sleep(RETRY_DELAY);
    }
  }

  /// Repeats an attempt until its result is accepted, and returns that result.
  static <T> T until(Callable<T> attempt, Predicate<T> isAccepted) throws Exception {
    long start = System.nanoTime();
    while (true) {
      T result = attempt.call();
      if (isAccepted.test(result)) {
        return result;
      }
      Guarantee.JOBS_END.require(System.nanoTime() - start < LIMIT.toNanos(), result);
      Thread.sleep(RETRY_DELAY);
    }
  }

  /// Returns nothing if a request of an `AccessClient` has no response.
  static <T> Optional<T> attempt(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (AssertionError e) {
      if (!(e.getCause() instanceof IOException)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// Returns a client for each node.
  List<Calls> byNode() {
    return nodes.stream().map(node -> new Calls(List.of(node), sent)).toList();
  }

  Target anyNode() {
    return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
  }

  /// Sends a request to the node with the URL, as the tools do.
  Map<String, AttributeValue> call(
      Transport.Endpoint endpoint, String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    Target node =
        nodes.stream()
            .filter(each -> each.endpoint().toString().equals(endpoint.url()))
            .findFirst()
            .orElseThrow();
    return send(node, operation, JsonText.bytes(request));
  }

  private Map<String, AttributeValue> send(Target node, String operation, byte[] body)
      throws ClientException, InterruptedException {
    sent.increment();
    return new DynamoClient(node, Duration.ZERO, TIMEOUT).call(operation, body);
  }

  /// Sends a request once, to any node.
  ///
  /// @param members those of the body
  Reply once(String operation, String members) throws ClientException, InterruptedException {
    byte[] body = Json.bytes("{" + members + "}");
    return new Reply(AttributeValue.M.of(send(anyNode(), operation, body)));
  }

  /// Repeats a request until it is accepted or rejected.
  ///
  /// @param allowed the errors for which an absent reply is returned
  Reply ok(String operation, String members, String... allowed) throws Exception {
    long start = System.nanoTime();
    while (true) {
      try {
        return once(operation, members);
      } catch (ClientException e) {
        if (List.of(allowed).contains(e.code())) {
          return new Reply(null);
        }
        if (!(e.isServerFailure() || e.isThrottled())
            || System.nanoTime() - start > LIMIT.toNanos()) {
          throw new AssertionError(
              "%s {%s}: %s: %s".formatted(operation, members, e.code(), e.reason()), e);
        }
      }
      Thread.sleep(RETRY_DELAY);
    }
  }

  static String named(String table) {
    return "'TableName':'%s'".formatted(table);
  }

  /// Returns an absent reply if the table does not exist.
  Reply describe(String table) throws Exception {
    return ok("DescribeTable", named(table), "ResourceNotFoundException").at("Table");
  }

  /// Waits until nothing about the table is changing, and describes it.
  Reply awaitSettled(String table) throws Exception {
    return until(() -> describe(table), each -> !each.toString().contains("ING\""));
  }

  /// Sends a change of the table until the condition holds for its description.
  void update(String table, String members, Predicate<String> isDone) throws Exception {
    until(
        () -> {
          String description = awaitSettled(table).toString();
          if (!isDone.test(description)) {
            // An attempt without a response may have taken effect.
            ok("UpdateTable", named(table) + "," + members, REPEATED_UPDATE);
          }
          return description;
        },
        isDone);
  }

  void delete(String table) throws Exception {
    until(
        () -> {
          ok("DeleteTable", named(table), "ResourceNotFoundException", "ResourceInUseException");
          return describe(table);
        },
        description -> !description.isPresent());
  }

  /// Returns the value of each item by key, from a strongly consistent scan.
  Map<String, String> items(String table) throws Exception {
    return scan(named(table) + ",'ConsistentRead':true");
  }

  Map<String, String> scan(String members) throws Exception {
    Map<String, String> items = new TreeMap<>();
    Reply last = new Reply(null);
    do {
      Reply page = ok("Scan", members + (last.isPresent() ? ",'ExclusiveStartKey':" + last : ""));
      items.putAll(Items.values(page.list("Items")));
      last = page.at("LastEvaluatedKey");
    } while (last.isPresent());
    return items;
  }

  /// Returns the records of a table's stream, with each shard after its parent.
  List<Reply> streamRecords(String table) throws Exception {
    return until(() -> readStream(table), Optional::isPresent).orElseThrow();
  }

  /// Returns nothing if the oldest records expire between two requests.
  private Optional<List<Reply>> readStream(String table) throws Exception {
    String stream = "'StreamArn':'%s'".formatted(describe(table).text("LatestStreamArn"));
    List<Map<String, AttributeValue>> pages = new ArrayList<>();
    String last = "";
    do {
      String from = last.isEmpty() ? "" : ",'ExclusiveStartShardId':'%s'".formatted(last);
      Reply page = ok("DynamoDBStreams_20120810.DescribeStream", stream + from);
      pages.add(Responses.members(page.json()));
      last = page.at("StreamDescription").text("LastEvaluatedShardId");
    } while (!last.isEmpty());
    List<Reply> records = new ArrayList<>();
    for (String shard : Shards.inOrder(pages)) {
      String start = stream + ",'ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'".formatted(shard);
      // A shard may expire after it was listed.
      String iterator =
          ok("DynamoDBStreams_20120810.GetShardIterator", start, "ResourceNotFoundException")
              .text("ShardIterator");
      while (!iterator.isEmpty()) {
        Reply page =
            ok(
                "DynamoDBStreams_20120810.GetRecords",
                "'ShardIterator':'%s'".formatted(iterator),
                "TrimmedDataAccessException");
        if (!page.isPresent()) {
          return Optional.empty();
        }
        records.addAll(page.list("Records"));
        iterator = page.list("Records").isEmpty() ? "" : page.text("NextShardIterator");
      }
    }
    return Optional.of(records);
  }
}
