package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Transfers money in transactions between accounts in several tables. The total must stay
/// constant, and each idempotency token must take effect at most once, which a per-token counter
/// verifies.
public final class Bank implements Workload {
  /// The number of tables that hold accounts.
  public static final int TABLES = 3;

  private static final int ACCOUNTS = 9;
  private static final int BALANCE = 100;
  private static final int ATTEMPTS_MAX = 20;
  private static final Pattern NUMBER = Pattern.compile("\"n\":\\{\"N\":\"(-?[0-9]+)\"\\}");
  private static final Pattern COUNT = Pattern.compile("\"hits\":\\{\"N\":\"([0-9]+)\"\\}");

  private final Session session;
  private final int clients;
  private int tokens;
  private boolean open;
  private int totals;
  private int left;

  /// Whether each transfer is known to have committed, by token.
  private final Map<String, Boolean> transfers = new TreeMap<>();

  private final Map<String, String> counters = new TreeMap<>();

  public Bank(Session session, int clients) {
    this.session = session;
    this.clients = clients;
  }

  /// Returns the name of the bank table with the given index.
  public static String table(int number) {
    return "Bank" + number;
  }

  private static String key(int account) {
    return "\"pk\":{\"S\":\"a%d\"},\"sk\":{\"S\":\"x\"}".formatted(account);
  }

  /// Creates the accounts. Call before faults are injected.
  public void openAccounts() {
    List<String> puts = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      puts.add(
          "{\"Put\":{\"TableName\":\"%s\",\"Item\":{%s,\"n\":{\"N\":\"%d\"}}}}"
              .formatted(table(i % TABLES), key(i), BALANCE));
    }
    String body =
        "{\"ClientRequestToken\":\"open\",\"TransactItems\":[" + String.join(",", puts) + "]}";
    session
        .region()
        .call(
            "TransactWriteItems",
            body,
            response -> {
              open = response.isOk();
              if (!open) {
                session.region().simulator().after(50_000_000, "open again", this::openAccounts);
              }
            });
  }

  public boolean isOpen() {
    return open;
  }

  @Override
  public void start() {
    for (int i = 0; i < clients; i++) {
      new Client(session, "bank/" + i, this::act).start();
    }
  }

  private void act(Client client) {
    if (client.random().nextInt(3) == 0) {
      total(client);
    } else {
      transfer(client);
    }
  }

  private void total(Client client) {
    client.call("TransactGetItems", totalBody(), this::checkTotal);
  }

  private static String totalBody() {
    List<String> gets = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      gets.add(
          "{\"Get\":{\"TableName\":\"%s\",\"Key\":{%s}}}".formatted(table(i % TABLES), key(i)));
    }
    return "{\"TransactItems\":[" + String.join(",", gets) + "]}";
  }

  private void checkTotal(ClientResponse response) {
    if (response.isOk()) {
      int sum = 0;
      Matcher numbers = NUMBER.matcher(response.body());
      while (numbers.find()) {
        sum += Integer.parseInt(numbers.group(1));
      }
      if (sum != ACCOUNTS * BALANCE) {
        throw new AssertionError("the bank has " + sum + ": " + response.body());
      }
      totals++;
      session.region().hit("simulation.bank-total");
    }
  }

  private void transfer(Client client) {
    int from = client.random().nextInt(ACCOUNTS);
    // One in three transfers stays within a single table.
    int step =
        client.random().nextInt(3) == 0
            ? TABLES * (1 + client.random().nextInt(ACCOUNTS / TABLES - 1))
            : 1 + client.random().nextInt(ACCOUNTS - 1);
    int to = (from + step) % ACCOUNTS;
    String token = "t" + tokens++;
    String counter = table(from % TABLES);
    counters.put(token, counter);
    transfers.put(token, false);
    String amount = Integer.toString(1 + client.random().nextInt(30));
    String body =
        """
        {"ClientRequestToken":"%s","TransactItems":[\
        {"Update":{"TableName":"%s","Key":{%s},"UpdateExpression":"SET n = n - :a",\
        "ConditionExpression":"n >= :a","ExpressionAttributeValues":{":a":{"N":"%s"}}}},\
        {"Update":{"TableName":"%s","Key":{%s},"UpdateExpression":"SET n = n + :a",\
        "ExpressionAttributeValues":{":a":{"N":"%s"}}}},\
        {"Update":{"TableName":"%s","Key":{%s},"UpdateExpression":"ADD hits :one",\
        "ExpressionAttributeValues":{":one":{"N":"1"}}}}]}\
        """
            .formatted(
                token,
                table(from % TABLES),
                key(from),
                amount,
                table(to % TABLES),
                key(to),
                amount,
                counter,
                counterKey(token));
    send(client, token, body, 1);
  }

  private static String counterKey(String token) {
    return "\"pk\":{\"S\":\"%s\"},\"sk\":{\"S\":\"x\"}".formatted(token);
  }

  /// Sends a transfer and retries it with the same token until its outcome is known. Sometimes it
  /// is resent even after it succeeded.
  private void send(Client client, String token, String body, int attempt) {
    client
        .region()
        .call(
            "TransactWriteItems",
            body,
            response -> {
              session.checkResponse("TransactWriteItems", response);
              boolean open =
                  response.isUnknown() || response.error().equals("TransactionInProgressException");
              if (response.isOk()) {
                transfers.put(token, true);
                session.region().hit("simulation.money-moved");
              }
              boolean again = open || (response.isOk() && client.random().nextInt(4) == 0);
              if (again && attempt < ATTEMPTS_MAX) {
                session
                    .region()
                    .simulator()
                    .after(
                        1 + client.random().nextLong(200_000_000),
                        "send again",
                        () -> send(client, token, body, attempt + 1));
              } else {
                client.scheduleNext();
              }
            });
  }

  /// Checks the total and how often each transfer was applied. Call after the faults have ended.
  public void audit() {
    left = transfers.size() + 1;
    call("TransactGetItems", totalBody(), this::checkTotal);
    transfers.forEach((token, happened) ->
        call(
            "GetItem",
            "{\"TableName\":\"%s\",\"ConsistentRead\":true,\"Key\":{%s}}"
                .formatted(counters.get(token), counterKey(token)),
            response -> checkCounter(token, happened, response)));
  }

  private void call(
      String operation, String body, java.util.function.Consumer<ClientResponse> check) {
    session
        .region()
        .call(
            operation,
            body,
            response -> {
              if (response.isOk()) {
                check.accept(response);
                left--;
              } else {
                session
                    .region()
                    .simulator()
                    .after(50_000_000, "audit again", () -> call(operation, body, check));
              }
            });
  }

  private static void checkCounter(String token, boolean happened, ClientResponse response) {
    Matcher count = COUNT.matcher(response.body());
    int hits = count.find() ? Integer.parseInt(count.group(1)) : 0;
    if (hits > 1 || (happened && hits == 0)) {
      throw new AssertionError(
          "transfer %s had %d effects, and is known to have happened: %b"
              .formatted(token, hits, happened));
    }
  }

  public boolean isAudited() {
    return left == 0;
  }

  /// Returns the number of times the total was read.
  public int totals() {
    return totals;
  }
}
