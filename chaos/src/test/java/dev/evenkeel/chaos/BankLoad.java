package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A bank workload. Clients on all nodes transfer money in transactions and read whole sets of
/// accounts atomically. Each transfer is retried with its idempotency token until its outcome is
/// known, so the final balance of every account is known exactly.
final class BankLoad implements Workload {
  private static final int CLIENTS_PER_NODE = 3;
  private static final int BATCH = 25;

  /// The time within which the transactions of a crashed coordinator must be resolved.
  private static final Duration RESOLUTION_TIMEOUT = Duration.ofSeconds(60);

  private final long seed;
  private final RegionCounts counts = new RegionCounts();
  private final ClientThreads threads;
  private final AtomicLongArray balances = new AtomicLongArray(Account.ALL);

  BankLoad(long seed) {
    this(seed, Duration.ZERO);
  }

  /// @param pause how long a client waits before each operation
  BankLoad(long seed, Duration pause) {
    this.threads = new ClientThreads(pause);
    this.seed = seed;
  }

  @Override
  public void prepare(Connection connection) throws Exception {
    for (String table : Account.TABLES) {
      Table.create(connection, table, "");
    }
    for (int from = 0; from < Account.ALL; from += BATCH) {
      String batch =
          IntStream.range(from, from + BATCH)
              .mapToObj(Account::new)
              .collect(
                  Collectors.groupingBy(
                      Account::table,
                      Collectors.mapping(
                          account -> "{\"PutRequest\": {\"Item\": " + account.item() + "}}",
                          Collectors.joining(", ", "[", "]"))))
              .entrySet()
              .stream()
              .map(table -> "\"" + table.getKey() + "\": " + table.getValue())
              .collect(Collectors.joining(", "));
      Response response = connection.call("BatchWriteItem", "{\"RequestItems\": {" + batch + "}}");
      assertThat(response.isSuccess()).as("%s", response).isTrue();
      assertThat((Map<?, ?>) response.json().get("UnprocessedItems")).isEmpty();
    }
    for (int i = 0; i < Account.ALL; i++) {
      balances.set(i, Account.INITIAL_BALANCE);
    }
  }

  @Override
  public void start(RegionProcesses region) {
    for (int i = 0; i < CLIENTS_PER_NODE * RegionProcesses.NODES; i++) {
      threads.start("teller-" + i, new BankClient(this, new Sessions(region, i), seed, i));
    }
  }

  @Override
  public RegionCounts counts() {
    return counts;
  }

  boolean awaitTurn() {
    return threads.awaitTurn();
  }

  /// Records a committed transfer.
  void recordTransfer(Account from, Account to, int amount) {
    balances.addAndGet(from.number(), -amount);
    balances.addAndGet(to.number(), amount);
  }

  @Override
  public void stop() throws InterruptedException {
    threads.stop();
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    try (Connection connection = region.connect(0)) {
      awaitNoLocks(connection);
      long total = 0;
      for (String table : Account.TABLES) {
        total += verify(connection, table);
      }
      assertThat(total).as("the total").isEqualTo((long) Account.ALL * Account.INITIAL_BALANCE);
      counts.report(
          "verdict: %d accounts in %d tables hold what they must, %d in all, no lock left",
          Account.ALL, Account.TABLES.size(), total);
    }
  }

  /// Waits until every account accepts a write, which shows that no transaction has it locked.
  private static void awaitNoLocks(Connection connection) throws Exception {
    Deque<Account> locked = new ArrayDeque<>();
    IntStream.range(0, Account.ALL).mapToObj(Account::new).forEach(locked::add);
    Await.until(
        RESOLUTION_TIMEOUT,
        "no account is locked",
        () -> {
          locked.removeIf(account -> tryWrite(connection, account));
          return locked.isEmpty();
        });
  }

  private static boolean tryWrite(Connection connection, Account account) {
    try {
      Response response =
          connection.call(
              "UpdateItem",
              "{"
                  + account.tableAndKey()
                  + ", \"UpdateExpression\": \"SET visited = :t\", \"ConditionExpression\":"
                  + " \"attribute_exists(balance)\", \"ExpressionAttributeValues\":"
                  + " {\":t\": {\"BOOL\": true}}}");
      if (response.isError("TransactionConflictException")) {
        return false;
      }
      assertThat(response.isSuccess()).as("%s: %s", account, response).isTrue();
      return true;
    } catch (IOException e) {
      throw new AssertionError("no answer of a region that is whole", e);
    }
  }

  /// Checks each balance in a table against the acknowledged transfers and returns their sum.
  private long verify(Connection connection, String table) throws IOException {
    List<?> items = Table.scan(connection, table);
    assertThat(items).hasSize(Account.ALL / Account.TABLES.size());
    long sum = 0;
    for (Object item : items) {
      Account account = Account.of(item);
      long balance = Account.balance(item);
      assertThat(balance)
          .as("the balance of %s", account)
          .isEqualTo(balances.get(account.number()));
      sum += balance;
    }
    return sum;
  }
}
