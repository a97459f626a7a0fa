package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A single client that repeatedly creates, fills, counts and deletes a table with the same name.
/// Each new table must be empty, and every step must complete despite faults.
public final class Tables implements Workload {
  private static final String NAME = "Passing";
  private static final Pattern COUNT = Pattern.compile("\"Count\":([0-9]+)");

  private final Session session;
  private final int items;
  private int cycles;
  private int acknowledged;
  private int attempted;

  public Tables(Session session, int items) {
    this.session = session;
    this.items = items;
  }

  @Override
  public void start() {
    new Client(session, "tables", this::create).start();
  }

  /// Returns the number of completed create-and-delete cycles.
  public int cycles() {
    return cycles;
  }

  private void create(Client client) {
    acknowledged = 0;
    attempted = 0;
    String followed =
        "{\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"KEYS_ONLY\"},";
    call(client, "CreateTable", followed + Session.creation(NAME).substring(1), this::awaitActive);
  }

  private void awaitActive(Client client, ClientResponse response) {
    call(
        client,
        "DescribeTable",
        "{\"TableName\":\"" + NAME + "\"}",
        (same, table) -> {
          if (table.error().equals("ResourceNotFoundException")) {
            create(same);
          } else if (table.body().contains("\"TableStatus\":\"ACTIVE\"")) {
            count(same);
          } else {
            awaitActive(same, table);
          }
        });
  }

  /// Checks the item count and puts one more item, or deletes the table once it is full.
  private void count(Client client) {
    String scan = "{\"TableName\":\"" + NAME + "\",\"Select\":\"COUNT\",\"ConsistentRead\":true}";
    call(
        client,
        "Scan",
        scan,
        (same, response) -> {
          Matcher count = COUNT.matcher(response.body());
          if (response.isOk() && count.find()) {
            int found = Integer.parseInt(count.group(1));
            if (found < acknowledged || found > attempted) {
              throw new AssertionError(
                  "%d items of %d acknowledged and %d attempted"
                      .formatted(found, acknowledged, attempted));
            }
          }
          if (attempted < items) {
            put(same);
          } else {
            delete(same);
          }
        });
  }

  private void put(Client client) {
    String body =
        "{\"TableName\":\"%s\",\"Item\":{%s,\"v\":{\"S\":\"%s\"},\"filler\":{\"S\":\"%s\"}}}"
            .formatted(
                NAME,
                Keys.json("t" + attempted++),
                client.region().markers().create(),
                session.padding().repeat(4));
    call(
        client,
        "PutItem",
        body,
        (same, response) -> {
          acknowledged += response.isOk() ? 1 : 0;
          count(same);
        });
  }

  private void delete(Client client) {
    String body = "{\"TableName\":\"" + NAME + "\"}";
    call(client, "DeleteTable", body, (same, response) -> awaitGone(same));
  }

  private void awaitGone(Client client) {
    call(
        client,
        "DescribeTable",
        "{\"TableName\":\"" + NAME + "\"}",
        (same, table) -> {
          if (table.error().equals("ResourceNotFoundException")) {
            cycles++;
            same.region().hit("simulation.table-came-and-went");
            create(same);
          } else if (table.body().contains("\"TableStatus\":\"ACTIVE\"")) {
            delete(same);
          } else {
            awaitGone(same);
          }
        });
  }

  /// The client's next step after a response.
  private interface Next {
    void go(Client client, ClientResponse response);
  }

  private void call(Client client, String operation, String body, Next next) {
    client
        .region()
        .call(
            operation,
            body,
            response -> {
              session.countResponse(operation, response);
              if (session.isRunning()) {
                client
                    .region()
                    .simulator()
                    .after(1_000_000, "think", () -> next.go(client, response));
              }
            });
  }
}
