package dev.evenkeel.tools.canary;

import static dev.evenkeel.data.model.InternalTable.EXPIRY;
import static dev.evenkeel.data.model.InternalTable.PARTITION_KEY;
import static dev.evenkeel.data.model.InternalTable.SORT_KEY;
import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Writes and reads the items of one canary through one endpoint, and checks the results. Not
/// thread-safe.
///
/// Each item holds a sequence number that only rises, so a write that timed out and is applied late
/// cannot make a later read look wrong.
final class Probe {
  /// How long TTL keeps an item after its last write.
  static final Duration RETENTION = Duration.ofDays(1);

  private static final String IS_OLDER = "attribute_not_exists(n) OR n < :n";

  /// These are no evidence about the endpoint. A transaction that timed out can hold its locks for
  /// a while.
  private static final Set<String> INCONCLUSIVE =
      Set.of(
          "TransactionConflictException",
          "TransactionCanceledException",
          "ThrottlingException",
          "ProvisionedThroughputExceededException");

  private final Transport transport;
  private final Clock clock;
  private final String sortKey;
  private final Map<String, Freshness> written = new HashMap<>();
  private long sequence;
  private long tableId;

  /// The requests of one probe, in order. A probe ends at its first error.
  ///
  /// @param outcome null if the probe was inconclusive
  record Result(List<Observation> calls, @Nullable Observation outcome) {
    /// Whether the endpoint is not accepting requests at all, as while its process restarts.
    boolean isEndpointDown() {
      Observation last = calls.getLast();
      return last.error().equals(Observation.CONNECTION_ERROR)
          || (calls.size() == 1 && last.status() == 503);
    }

    boolean hasSucceeded() {
      return outcome != null && outcome.error().isEmpty();
    }
  }

  /// @param sortKey unique to this canary's run and the endpoint
  Probe(Transport transport, Clock clock, String sortKey) {
    this.transport = transport;
    this.clock = clock;
    this.sortKey = sortKey;
  }

  /// @param turn selects the partition
  Result run(Transport.Endpoint endpoint, Plan plan, int turn) throws InterruptedException {
    if (plan.tableId() != tableId) {
      tableId = plan.tableId();
      written.clear();
    }
    CanaryPlan.Key key = plan.targets().get(turn % plan.targets().size());
    CanaryPlan.Key other = plan.targets().get((turn + 1) % plan.targets().size());
    Steps steps = new Steps(endpoint, plan.table(), ++sequence);
    long start = clock.monotonicNanos();
    boolean isLeaderWorking = steps.writeAndRead(key.key());
    if (isLeaderWorking) {
      steps.transact(key.key(), other.key());
    }
    Observation last = steps.calls.getLast();
    // A failed transaction involves several leaders.
    int leader = isLeaderWorking && !last.error().isEmpty() ? 0 : key.leader();
    long micros = (clock.monotonicNanos() - start) / 1_000;
    return new Result(
        steps.calls,
        INCONCLUSIVE.contains(last.error())
            ? null
            : new Observation(
                "probe", "", endpoint.url(), leader, last.error(), last.status(), micros));
  }

  /// Sends only the requests for a single partition, and ignores their results.
  void writeAndRead(Transport.Endpoint endpoint, Plan plan, CanaryPlan.Key key)
      throws InterruptedException {
    new Steps(endpoint, plan.table(), ++sequence).writeAndRead(key.key());
  }

  /// Each step returns whether it succeeded.
  private final class Steps {
    private final Transport.Endpoint endpoint;
    private final String table;
    private final long number;
    private final List<Observation> calls = new ArrayList<>();

    Steps(Transport.Endpoint endpoint, String table, long number) {
      this.endpoint = endpoint;
      this.table = table;
      this.number = number;
    }

    boolean writeAndRead(String key) throws InterruptedException {
      Freshness freshness = written.computeIfAbsent(key, _ -> new Freshness());
      long required = freshness.required(clock.monotonicNanos());
      LongFunction<String> checkAge =
          found -> found < required ? "StaleValue" : found >= number ? "WrongValue" : "";
      if (!get(key, sortKey, false, checkAge) || !call("PutItem", put(key, sortKey), _ -> "")) {
        return false;
      }
      freshness.onAcknowledged(number, clock.monotonicNanos());
      return get(key, sortKey, true, this::check) && query(key);
    }

    /// Writes two items, in different partitions if possible, and reads one back.
    void transact(String key, String other) throws InterruptedException {
      AttributeValue.M request =
          object(
              "TransactItems",
              List.of(
                  object("Put", put(key, sortKey + "/1")),
                  object("Put", put(other, sortKey + "/2"))));
      if (call("TransactWriteItems", request, _ -> "")) {
        get(other, sortKey + "/2", true, this::check);
      }
    }

    private AttributeValue.M put(String key, String sort) {
      long expiry = clock.wallMillis() / 1_000 + RETENTION.toSeconds();
      return object(
          "TableName",
          table,
          "Item",
          object(
              PARTITION_KEY,
              text(key),
              SORT_KEY,
              text(sort),
              "n",
              numeric(number),
              EXPIRY,
              numeric(expiry)),
          "ConditionExpression",
          IS_OLDER,
          "ExpressionAttributeValues",
          object(":n", numeric(number)));
    }

    private boolean get(String key, String sort, boolean isConsistent, LongFunction<String> check)
        throws InterruptedException {
      AttributeValue.M request =
          object(
              "TableName",
              table,
              "Key",
              object(PARTITION_KEY, text(key), SORT_KEY, text(sort)),
              "ConsistentRead",
              isConsistent);
      return call("GetItem", request, response -> check.apply(numberOf(response.get("Item"))));
    }

    private boolean query(String key) throws InterruptedException {
      AttributeValue.M request =
          object(
              "TableName",
              table,
              "KeyConditionExpression",
              PARTITION_KEY + " = :p AND begins_with(" + SORT_KEY + ", :s)",
              "ExpressionAttributeValues",
              object(":p", text(key), ":s", text(sortKey)),
              "ConsistentRead",
              true);
      return call(
          "Query",
          request,
          response ->
              check(
                  Responses.elements(response.get("Items")).stream()
                      .mapToLong(Probe::numberOf)
                      .findFirst()
                      .orElse(0)));
    }

    private String check(long found) {
      return found == number ? "" : "WrongValue";
    }

    /// @param check returns what is wrong with a successful response, or an empty string
    private boolean call(
        String operation,
        AttributeValue.M request,
        Function<Map<String, AttributeValue>, String> check)
        throws InterruptedException {
      long start = clock.monotonicNanos();
      String error;
      int status = 0;
      try {
        error = check.apply(transport.call(endpoint, operation, request));
      } catch (ClientException e) {
        status = e.status();
        error =
            !e.code().isEmpty()
                ? e.code()
                : status > 0
                    ? "Other"
                    : e.isTimeout() ? Observation.TIMEOUT : Observation.CONNECTION_ERROR;
      }
      calls.add(
          new Observation(
              "call", operation, "", 0, error, status, (clock.monotonicNanos() - start) / 1_000));
      return error.isEmpty();
    }
  }

  private static AttributeValue text(String value) {
    return object("S", value);
  }

  private static AttributeValue numeric(long value) {
    return object("N", Long.toString(value));
  }

  /// Returns 0 for a missing item, and the highest number for a malformed one.
  private static long numberOf(@Nullable AttributeValue item) {
    String number = Responses.text(Responses.members(Responses.members(item).get("n")).get("N"));
    return item == null
        ? 0
        : number.matches("[0-9]{1,18}") ? Long.parseLong(number) : Long.MAX_VALUE;
  }
}
