package dev.evenkeel.simulation.transaction;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.TransactionsEnd;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Crashes a participant of a transaction after its first message, then after its second, and so on
/// until the transaction completes first. Each time, the transaction must apply in both groups or
/// in neither, and no lock may outlive its limit. A client that retries with the same token must
/// see exactly one effect.
@ExtendWith(Silence.class)
@Tag("extended")
class TransactionCrashTest {
  private static final long TIMEOUT_NANOS = 40 * SECOND;

  /// Covers the two-second lock timeout on a slow clock, one polling interval and a leader change.
  private static final long LOCK_NANOS_MAX = 4 * SECOND;

  /// The time after the response in which the ledger is updated to mark the transaction done.
  private static final long AFTERWARDS_NANOS = 40 * MILLI;

  /// The ledger and each group write two entries, each needing a request, a vote and their
  /// responses.
  private static final int MESSAGES_MIN = 12;

  private static final long GROUP_A = 2;
  private static final long GROUP_B = 3;
  private static final long LEDGER = ReservedGroups.LEDGER;
  private static final List<String> TABLES = List.of("First", "Second");
  private static final String ITEM = "\"pk\":{\"S\":\"a\"},\"sk\":{\"S\":\"x\"}";
  private static final Pattern COUNT = Pattern.compile("\"n\":\\{\"N\":\"([0-9]+)\"\\}");

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final TransactionsEnd end = new TransactionsEnd(region);

  /// The messages remaining until the victim crashes, or 0 for never.
  private int messagesLeft;

  private int effects;

  /// The node that crashes. The client sends the transaction to node 1.
  enum Victim {
    COORDINATOR(1, 2, 3, 3),
    LEADER_OF_A_GROUP(2, 2, 3, 3),
    LEADER_OF_THE_LEDGER(2, 3, 3, 2);

    private final int node;
    private final int leaderOfA;
    private final int leaderOfB;
    private final int leaderOfLedger;

    /// @param node the node that crashes
    /// @param leaderOfA the node that leads group A when the transaction begins
    Victim(int node, int leaderOfA, int leaderOfB, int leaderOfLedger) {
      this.node = node;
      this.leaderOfA = leaderOfA;
      this.leaderOfB = leaderOfB;
      this.leaderOfLedger = leaderOfLedger;
    }
  }

  @ParameterizedTest
  @EnumSource
  void transactionSurvivesAKillAfterAnyMessage(Victim victim) {
    crashAfterEachMessage(victim, false, message -> commitsBeforeCrash(victim, message));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  @Tag("long")
  void transactionSurvivesAPowerLossAfterAnyMessage(Victim victim) {
    crashAfterEachMessage(victim, true, message -> commitsBeforeCrash(victim, message));
  }

  @Test
  void canceledTransactionHasNoEffectAfterAKillAtAnyMessage() {
    crashAfterEachMessage(Victim.COORDINATOR, false, this::isCanceledBeforeCrash);
  }

  private void crashAfterEachMessage(Victim victim, boolean power, IntPredicate endsBeforeCrash) {
    region.start();
    await("all nodes serve", region::serves);
    TABLES.forEach(this::create);
    region
        .network()
        .observe((from, to, _, _) -> {
          if ((from == victim.node || to == victim.node) && --messagesLeft == 0) {
            simulator.after(0, "dies", () -> crash(victim.node, power));
          }
        });
    int message = 1;
    while (!endsBeforeCrash.test(message)) {
      message++;
    }
    assertThat(message).as("messages of a transaction").isGreaterThan(MESSAGES_MIN);
  }

  private void crash(int number, boolean power) {
    if (power) {
      node(number).machine().crash();
    } else {
      node(number).machine().kill();
    }
  }

  private ZonedNode node(int number) {
    return region.nodes().stream()
        .filter(node -> node.number() == number)
        .findFirst()
        .orElseThrow();
  }

  /// @param at begins the messages of failed checks
  private record Attempt(String at, ClientResponse response, boolean hasCrashed) {}

  /// Runs a transaction, crashes the victim after the given number of messages, and waits for the
  /// recovery.
  private Attempt attempt(Victim victim, int messages, String transaction) {
    String at = victim + " after message " + messages + ": ";
    lead(at, GROUP_A, victim.leaderOfA);
    lead(at, GROUP_B, victim.leaderOfB);
    lead(at, LEDGER, victim.leaderOfLedger);
    messagesLeft = messages;
    ClientResponse first = call(at + "first answer", 1, "TransactWriteItems", transaction);
    long ended = simulator.nowNanos() + AFTERWARDS_NANOS;
    await(at + "end", () -> simulator.nowNanos() >= ended);
    boolean hasCrashed = messagesLeft <= 0;
    messagesLeft = 0;
    await(at + "no lock is left", () -> end.isSettled(GROUP_A, GROUP_B, LEDGER), LOCK_NANOS_MAX);
    await(at + "all nodes serve", region::serves);
    return new Attempt(at, first, hasCrashed);
  }

  private boolean isCanceledBeforeCrash(int messages) {
    String transaction =
        transfer("canceled-" + messages)
            .replace("\"Second\",", "\"Second\",\"ConditionExpression\":\"n = :one\",");
    Attempt attempt = attempt(Victim.COORDINATOR, messages, transaction);
    assertThat(count(attempt.at)).as(attempt.at + "effects").isZero();
    return !attempt.hasCrashed && attempt.response.body().contains("ConditionalCheckFailed");
  }

  private boolean commitsBeforeCrash(Victim victim, int messages) {
    String token = victim + "-" + messages;
    Attempt attempt = attempt(victim, messages, transfer(token));
    String at = attempt.at;
    ClientResponse first = attempt.response;
    int happened = count(at) - effects;
    assertThat(happened).as(at + "effects of " + first).isBetween(first.isOk() ? 1 : 0, 1);
    boolean succeeded = first.isOk();
    while (!succeeded) {
      succeeded = call(at + "answer", 2, "TransactWriteItems", transfer(token)).isOk();
    }
    effects++;
    assertThat(count(at)).as(at + "effects").isEqualTo(effects);
    // Even without a crash in this round, a message to a node that lost power earlier may be lost.
    return !attempt.hasCrashed && first.isOk();
  }

  private void lead(String at, long group, int number) {
    long[] next = new long[1];
    await(
        at + "node " + number + " leads group " + group,
        () -> {
          ZonedNode leader = region.leader(group);
          if (leader == null || leader.number() == number) {
            return leader != null;
          }
          StorageNode to = node(number).storage();
          if (simulator.nowNanos() >= next[0] && to != null) {
            next[0] = simulator.nowNanos() + 50 * MILLI;
            replica(leader, group).transfer(to.self());
          }
          return false;
        });
  }

  private static StorageReplica replica(ZonedNode node, long group) {
    return Objects.requireNonNull(Objects.requireNonNull(node.storage()).replica(group));
  }

  private static String transfer(String token) {
    List<String> updates = new ArrayList<>();
    for (String table : TABLES) {
      updates.add(
          """
          {"Update":{"TableName":"%s","Key":{%s},"UpdateExpression":"ADD n :one",\
          "ExpressionAttributeValues":{":one":{"N":"1"}}}}\
          """
              .formatted(table, ITEM));
    }
    return "{\"ClientRequestToken\":\"%s\",\"TransactItems\":[%s]}"
        .formatted(token, String.join(",", updates));
  }

  /// Returns the number of applied transactions, and checks that both tables agree on it.
  private int count(String at) {
    String body =
        TABLES.stream()
            .map(table -> "{\"Get\":{\"TableName\":\"" + table + "\",\"Key\":{" + ITEM + "}}}")
            .collect(Collectors.joining(",", "{\"TransactItems\":[", "]}"));
    ClientResponse response = call(at + "read", 3, "TransactGetItems", body);
    while (!response.isOk()) {
      response = call(at + "read", 3, "TransactGetItems", body);
    }
    List<Integer> counts = new ArrayList<>();
    Matcher matcher = COUNT.matcher(response.body());
    while (matcher.find()) {
      counts.add(Integer.parseInt(matcher.group(1)));
    }
    int count = counts.isEmpty() ? 0 : counts.getFirst();
    assertThat(counts)
        .as(at + "both tables")
        .isEqualTo(count == 0 ? List.of() : List.of(count, count));
    return count;
  }

  private ClientResponse call(String what, int number, String operation, String body) {
    ClientResponse[] response = new ClientResponse[1];
    region.call(node(number), operation, body, given -> response[0] = given);
    await(what, () -> response[0] != null);
    return response[0];
  }

  private void create(String table) {
    ClientResponse created = call("table " + table, 1, "CreateTable", Session.creation(table));
    assertThat(created.isOk()).as(created.body()).isTrue();
    String body = "{\"TableName\":\"" + table + "\"}";
    for (ZonedNode node : region.nodes()) {
      ClientResponse response = call("table " + table, node.number(), "DescribeTable", body);
      while (!response.body().contains("\"TableStatus\":\"ACTIVE\"")) {
        response = call("table " + table, node.number(), "DescribeTable", body);
      }
    }
  }

  private void await(String what, BooleanSupplier condition) {
    await(what, condition, TIMEOUT_NANOS);
  }

  private void await(String what, BooleanSupplier condition, long limitNanos) {
    try {
      simulator.await(condition, limitNanos);
    } catch (AssertionError e) {
      throw new AssertionError(what + ": " + e.getMessage() + "\n" + simulator.tail(), e);
    }
  }
}
