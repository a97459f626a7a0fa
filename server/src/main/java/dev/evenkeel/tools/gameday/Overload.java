package dev.evenkeel.tools.gameday;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.string;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.workload.ClientThreads;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/// Floods a table that has little capacity. Its requests are not part of the measured traffic,
/// which should not be affected.
final class Overload implements Site.Undo {
  /// Low enough that even a short flood exceeds the burst capacity.
  private static final int CAPACITY_UNITS = 1;

  private static final int CLIENTS = 8;
  private static final String PAYLOAD = "x".repeat(900);

  private final ClientThreads clients = new ClientThreads(Duration.ZERO);
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong throttled = new AtomicLong();

  private Overload() {}

  static void createTable(OwnTables tables, String table)
      throws ClientException, InterruptedException {
    tables.create(
        table,
        "BillingMode",
        "PROVISIONED",
        "ProvisionedThroughput",
        object("ReadCapacityUnits", CAPACITY_UNITS, "WriteCapacityUnits", CAPACITY_UNITS));
  }

  static Overload start(Transport transport, List<Member> members, String table) {
    Overload overload = new Overload();
    for (int i = 0; i < CLIENTS; i++) {
      Transport.Endpoint endpoint = members.get(i % members.size()).endpoint();
      overload.clients.repeat("overload-" + i, () -> overload.write(transport, endpoint, table));
    }
    return overload;
  }

  private void write(Transport transport, Transport.Endpoint endpoint, String table)
      throws InterruptedException {
    String key = "key-" + sent.incrementAndGet() % 1_000;
    try {
      transport.call(
          endpoint,
          "PutItem",
          object("TableName", table, "Item", item(key, key, "v", string(PAYLOAD))));
    } catch (ClientException e) {
      if (e.isThrottled()) {
        throttled.incrementAndGet();
      }
    }
  }

  @Override
  public String undo() throws InterruptedException {
    clients.stop();
    return String.format(
        Locale.ROOT, "%,d of %,d extra writes were throttled", throttled.get(), sent.get());
  }
}
