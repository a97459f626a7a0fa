package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A single client that writes items with an already expired TTL and sometimes renews them. A
/// renewed item must survive, even if the TTL scan had already seen it as expired.
public final class Expiring implements Workload {
  /// The TTL attribute, in seconds since the epoch.
  public static final String ATTRIBUTE = "until";

  /// A time weeks before the simulated clocks start, so that it is in the past despite clock jumps.
  static final long PAST = 1_764_000_000L;

  private static final long FUTURE = PAST + 100_000_000L;
  private static final int KEYS = 3;

  private final Session session;
  private final List<Key> keys = new ArrayList<>();
  private int created;

  /// An item and its known state. Only this client writes it.
  private static final class Key {
    private final String name;

    /// The marker of the renewed item that must exist, or null if the state is uncertain.
    private @Nullable String kept;

    Key(String name) {
      this.name = name;
    }
  }

  public Expiring(Session session) {
    this.session = session;
    for (int i = 0; i < KEYS; i++) {
      keys.add(fresh());
    }
  }

  private Key fresh() {
    return new Key("x" + created++);
  }

  @Override
  public void start() {
    new Client(session, "expiring", this::act).start();
  }

  private void act(Client client) {
    int index = client.random().nextInt(keys.size());
    switch (client.random().nextInt(4)) {
      case 0, 1 -> put(client, index, PAST);
      case 2 -> put(client, index, FUTURE);
      default -> read(client, keys.get(index));
    }
  }

  private void put(Client client, int index, long expiry) {
    Key key = keys.get(index);
    String marker = client.region().markers().create();
    key.kept = null;
    String body =
        "{\"TableName\":\"%s\",\"Item\":{%s,\"v\":{\"S\":\"%s\"},\"%s\":{\"N\":\"%d\"}}}"
            .formatted(Session.TABLE, Keys.json(key.name), marker, ATTRIBUTE, expiry);
    client.call(
        "PutItem",
        body,
        response -> {
          if (response.isOk()) {
            session.acknowledged(marker);
            key.kept = expiry == FUTURE ? marker : null;
          } else if (response.kind() != ClientResponse.Kind.NEVER_SENT) {
            // The write may still take effect later, so switch to a new key.
            keys.set(index, fresh());
          }
        });
  }

  private void read(Client client, Key key) {
    String body =
        "{\"TableName\":\"%s\",\"ConsistentRead\":true,\"Key\":{%s}}"
            .formatted(Session.TABLE, Keys.json(key.name));
    client.call(
        "GetItem",
        body,
        response -> {
          if (response.isOk() && key.kept != null && !key.kept.equals(response.string("v"))) {
            throw new AssertionError(
                "item %s was renewed with %s, and then read as %s"
                    .formatted(key.name, key.kept, response.body()));
          }
        });
  }
}
