package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A client that transfers money and audits sets of accounts.
final class BankClient implements Runnable {
  private static final int AMOUNT_MAX = 60;

  /// The test fails if the outcome of a transfer is still unknown after this time.
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final BankLoad load;
  private final Sessions sessions;
  private final Random random;
  private final String name;
  private int transfers;

  BankClient(BankLoad load, Sessions sessions, long seed, int number) {
    this.load = load;
    this.sessions = sessions;
    this.random = new Random(seed * 1_000 + number);
    this.name = seed + "-" + number;
  }

  @Override
  public void run() {
    try (sessions) {
      while (load.awaitTurn()) {
        load.counts().operations.incrementAndGet();
        sessions.home();
        if (random.nextInt(4) == 0) {
          audit(random.nextInt(Account.SETS));
        } else {
          transfer(random.nextInt(Account.SETS));
        }
      }
    }
  }

  private void transfer(int set) {
    int member = random.nextInt(Account.SET_SIZE);
    int other = (member + 1 + random.nextInt(Account.SET_SIZE - 1)) % Account.SET_SIZE;
    Account from = Account.of(set, member);
    Account to = Account.of(set, other);
    int amount = 1 + random.nextInt(AMOUNT_MAX);
    String body =
        """
        {"ClientRequestToken": "%s-%d", "TransactItems": [
         {"Update": {%s, "UpdateExpression": "SET balance = balance - :n",
          "ConditionExpression": "balance >= :n",
          "ExpressionAttributeValues": {":n": {"N": "%d"}}}},
         {"Update": {%s, "UpdateExpression": "SET balance = balance + :n",
          "ExpressionAttributeValues": {":n": {"N": "%d"}}}}]}
        """
            .formatted(name, transfers++, from.tableAndKey(), amount, to.tableAndKey(), amount);
    long startNanos = System.nanoTime();
    while (!isDecided(body, from, to, amount)) {
      if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
        throw new AssertionError("no outcome within " + TIMEOUT + ": " + body);
      }
    }
  }

  /// Sends the transfer once. Returns false if its outcome is unknown.
  private boolean isDecided(String body, Account from, Account to, int amount) {
    Response response = sessions.open().call("TransactWriteItems", body);
    if (response == null) {
      load.counts().broken.incrementAndGet();
      sessions.next();
    } else if (response.isSuccess()) {
      load.recordTransfer(from, to, amount);
      load.counts().recordWrite("bank");
      return true;
    } else if (response.isError("TransactionCanceledException")) {
      load.counts().conditionsFailed.incrementAndGet();
      return true;
    } else {
      if (!response.isError("TransactionInProgressException")) {
        response.assertRetryable();
        load.counts().errors.incrementAndGet();
      }
      sessions.backOff();
    }
    load.counts().unknown.incrementAndGet();
    return false;
  }

  /// Reads all accounts of a set in one transaction and checks that their sum is unchanged.
  private void audit(int set) {
    String actions =
        IntStream.range(0, Account.SET_SIZE)
            .mapToObj(member -> "{\"Get\": {" + Account.of(set, member).tableAndKey() + "}}")
            .collect(Collectors.joining(", "));
    Response response =
        sessions.open().call("TransactGetItems", "{\"TransactItems\": [" + actions + "]}");
    if (response == null) {
      load.counts().broken.incrementAndGet();
    } else if (response.isSuccess()) {
      assertSumUnchanged(response);
      load.counts().reads.incrementAndGet();
    } else if (!response.isError("TransactionCanceledException")) {
      response.assertRetryable();
      load.counts().errors.incrementAndGet();
      sessions.backOff();
    }
  }

  private static void assertSumUnchanged(Response answer) {
    List<?> responses = (List<?>) Objects.requireNonNull(answer.json().get("Responses"));
    long sum = 0;
    for (Object response : responses) {
      long balance = Account.balance(Objects.requireNonNull(Json.at(response, "Item")));
      assertThat(balance).as("a balance").isNotNegative();
      sum += balance;
    }
    assertThat(sum)
        .as("sum of the balances in one read: %s", answer)
        .isEqualTo((long) Account.SET_SIZE * Account.INITIAL_BALANCE);
  }
}
