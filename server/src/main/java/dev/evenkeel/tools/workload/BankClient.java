package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.cluster.OwnTables.number;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/// A client that transfers money and audits sets of accounts.
///
/// @param balances the balance of each account after the committed transfers
record BankClient(List<String> tables, Session session, Random random, AtomicLongArray balances) {
  private static final int AMOUNT_MAX = 60;
  private static final int IMPOSSIBLE_ONE_IN = 10;
  private static final String CANCELED = "TransactionCanceledException";

  /// Well within the ten minutes for which the cluster remembers an idempotency token.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  void operate() throws InterruptedException {
    session.useOwnEndpoint();
    if (random.nextInt(4) == 0) {
      audit(random.nextInt(Account.SETS));
    } else {
      transfer(random.nextInt(Account.SETS));
    }
  }

  /// Repeats the transfer with its idempotency token until its outcome is known.
  ///
  /// A cancellation does not use up the token, so an earlier attempt that is still waiting in a
  /// frozen process can commit after it. After such an attempt, only a success decides the outcome.
  /// A transfer's condition therefore either always holds or never does.
  private void transfer(int set) throws InterruptedException {
    int member = random.nextInt(Account.SET_SIZE);
    Account from = Account.of(set, member);
    Account to =
        Account.of(set, (member + 1 + random.nextInt(Account.SET_SIZE - 1)) % Account.SET_SIZE);
    int amount = 1 + random.nextInt(AMOUNT_MAX);
    boolean canCommit = random.nextInt(IMPOSSIBLE_ONE_IN) != 0;
    AttributeValue.M request =
        object(
            "ClientRequestToken", UUID.randomUUID().toString(),
            "TransactItems", List.of(update(from, -amount, canCommit), update(to, amount, true)));
    boolean mayCommitLater = false;
    long start = System.nanoTime();
    while (System.nanoTime() - start < TIMEOUT.toNanos()) {
      Session.Reply reply =
          session.call(
              "TransactWriteItems",
              request,
              Outcome.WRITTEN,
              "bank",
              CANCELED,
              "TransactionInProgressException");
      if (reply.isSuccess() && !canCommit) {
        throw new Violation("a transaction was committed although its condition failed");
      }
      if (reply.isSuccess()) {
        balances.addAndGet(from.id(), -amount);
        balances.addAndGet(to.id(), amount);
      }
      mayCommitLater |= canCommit && reply.outcome().isUnknown();
      if (reply.isSuccess() || (reply.error().equals(CANCELED) && !mayCommitLater)) {
        return;
      }
      if (reply.outcome() == Outcome.REJECTED) {
        Thread.sleep(Session.BACKOFF);
      } else {
        session.useNextEndpoint();
      }
    }
    throw new Violation(
        "the outcome of a transaction was still unknown after " + TIMEOUT.toMinutes() + " minutes");
  }

  private AttributeValue update(Account account, int change, boolean isAllowed) {
    return object(
        "Update",
        object(
            "TableName", account.table(tables),
            "Key", account.key(),
            "UpdateExpression", "SET balance = balance + :change",
            "ConditionExpression",
                isAllowed ? "attribute_exists(balance)" : "attribute_not_exists(balance)",
            "ExpressionAttributeValues", object(":change", number(change))));
  }

  /// Reads all accounts of a set in one transaction and checks that their sum is unchanged.
  private void audit(int set) throws InterruptedException {
    List<AttributeValue.M> gets =
        IntStream.range(0, Account.SET_SIZE)
            .mapToObj(member -> Account.of(set, member))
            .map(account ->
                object("Get", object("TableName", account.table(tables), "Key", account.key())))
            .toList();
    Session.Reply reply =
        session.call(
            "TransactGetItems", object("TransactItems", gets), Outcome.READ, "bank", CANCELED);
    long total =
        Responses.objects(reply.body().get("Responses")).stream()
            .mapToLong(each -> Account.balance(each.get("Item")))
            .sum();
    long expected = (long) Account.SET_SIZE * Account.INITIAL_BALANCE;
    if (reply.isSuccess() && total != expected) {
      throw new Violation(
          "a transactional read found a total of " + total + " instead of " + expected);
    }
  }
}
