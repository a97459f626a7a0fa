package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.OwnTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Clients of all endpoints transfer money in transactions and read whole sets of accounts
/// atomically. Each transfer is retried until its outcome is known, so the final balance of every
/// account is known exactly.
public final class BankWorkload implements Workload {
  public static final int CLIENTS = 9;

  private static final int BATCH = 25;

  private final Traffic traffic;
  private final List<String> tables;
  private final ClientThreads clients;
  private final AtomicLongArray balances = new AtomicLongArray(Account.ALL);

  /// @param tables the two tables that hold the accounts
  public BankWorkload(Traffic traffic, List<String> tables) {
    this.traffic = traffic;
    this.tables = tables;
    this.clients = new ClientThreads(traffic.pause());
  }

  private static List<Account> accounts() {
    return IntStream.range(0, Account.ALL).mapToObj(Account::new).toList();
  }

  @Override
  public void prepare(OwnTables own) throws ClientException, InterruptedException {
    Session session = new Session(traffic, 0);
    for (String table : tables) {
      own.create(table);
      List<List<AttributeValue.M>> batches =
          accounts().stream()
              .filter(account -> account.table(tables).equals(table))
              .map(account -> object("PutRequest", object("Item", account.initialItem())))
              .gather(Gatherers.windowFixed(BATCH))
              .toList();
      for (List<AttributeValue.M> batch : batches) {
        @Nullable AttributeValue remaining = object(table, batch);
        while (remaining != null && !Responses.members(remaining).isEmpty()) {
          remaining =
              session
                  .require("BatchWriteItem", object("RequestItems", remaining))
                  .get("UnprocessedItems");
        }
      }
    }
    accounts().forEach(account -> balances.set(account.id(), Account.INITIAL_BALANCE));
  }

  @Override
  public void start() {
    for (int i = 0; i < CLIENTS; i++) {
      clients.repeat(
          "teller-" + i,
          new BankClient(tables, new Session(traffic, i), traffic.random(i), balances)::operate);
    }
  }

  @Override
  public ClientThreads clients() {
    return clients;
  }

  @Override
  public String verify() throws InterruptedException {
    Session session = new Session(traffic, 0);
    // An account that accepts a write is not locked by a transaction.
    for (Account account : accounts()) {
      session.require(
          "UpdateItem",
          object(
              "TableName",
              account.table(tables),
              "Key",
              account.key(),
              "UpdateExpression",
              "REMOVE nothing"),
          "TransactionConflictException");
    }
    Map<Account, Long> found = new HashMap<>();
    for (String table : tables) {
      session.scan(table).forEach(item -> found.put(Account.of(item), Account.balance(item)));
    }
    for (Account account : accounts()) {
      long expected = balances.get(account.id());
      if (!Objects.equals(found.get(account), expected)) {
        throw new Violation(
            "account "
                + account.id()
                + " has a balance of "
                + found.get(account)
                + ", but the acknowledged transfers leave "
                + expected);
      }
    }
    return "all account balances match the acknowledged transfers, and no account is locked";
  }
}
