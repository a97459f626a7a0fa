package dev.evenkeel.simulation.global;

import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Reads and writes contested items in one region, one request at a time. It checks that no item
/// goes back to an earlier version, and that no deleted item returns.
final class RegionClient {
  static final int KEYS = 16;

  /// Marks a value whose item has expired long ago.
  static final String EXPIRED = "expired";

  private final Site site;
  private final VersionHistory history;
  private final RandomGenerator random;
  private final long expiredSeconds;

  /// The latest state that the client has seen of each item.
  private final Map<String, Seen> seen = new HashMap<>();

  private boolean isRunning = true;
  private boolean isIdle;
  private int writes;
  private int acknowledged;

  /// @param isGone whether the item has been seen absent since
  private record Seen(ItemVersion version, boolean isGone) {}

  RegionClient(Site site, VersionHistory history) {
    this.site = site;
    this.history = history;
    this.random = site.calls.simulator.stream("client " + site);
    this.expiredSeconds = site.seconds() - 3_600;
    next();
  }

  /// Returns the number of acknowledged writes.
  int stop() {
    isRunning = false;
    site.calls.await("the client's last request ends", () -> isIdle);
    return acknowledged;
  }

  private void next() {
    site.calls.simulator.after(
        random.nextLong(60 * Calls.MILLI),
        "client",
        () -> {
          isIdle = !isRunning;
          if (isRunning) {
            act(random.nextInt(KEYS));
          }
        });
  }

  private void act(int number) {
    String key = "k" + number;
    switch (random.nextInt(10)) {
      case 0, 1 -> put(key, value(""), "");
      case 2 -> put(key, value(EXPIRED), ",'ttl':{'N':'" + expiredSeconds + "'}");
      case 3, 4 -> send("DeleteItem", "{" + Site.key(key) + "}", _ -> observe(key, null));
      case 5 -> transact(key, "k" + (number + 1 + random.nextInt(KEYS - 1)) % KEYS);
      default ->
          send(
              "GetItem",
              "{" + Site.key(key) + ",'ConsistentRead':true}",
              response -> observe(key, response.string("v")));
    }
  }

  private String value(String marker) {
    return marker + site + "-" + ++writes;
  }

  private void put(String key, String value, String more) {
    send("PutItem", "{" + Site.item(key, value, more) + "}", _ -> observe(key, value));
  }

  private void transact(String key, String deleted) {
    String value = value("");
    send(
        "TransactWriteItems",
        "{'TransactItems':[{'Put':{%s}},{'Delete':{%s}}]}"
            .formatted(Site.item(key, value, ""), Site.key(deleted)),
        _ -> {});
  }

  private void send(String operation, String body, Consumer<ClientResponse> onSuccess) {
    site.calls.send(
        site.calls.anyProcess(),
        operation,
        body,
        response -> {
          if (response.isOk()) {
            acknowledged += operation.equals("GetItem") ? 0 : 1;
            onSuccess.accept(response);
          }
          next();
        });
  }

  private void observe(String key, @Nullable String value) {
    @Nullable Seen before = seen.get(key);
    if (value == null) {
      seen.computeIfPresent(key, (_, known) -> new Seen(known.version, true));
      return;
    }
    ItemVersion version = history.of(value);
    if (before != null
        && (before.version.isAbove(version) || (before.isGone && before.version.equals(version)))) {
      throw new AssertionError(
          "%s in %s went back to %s (%s) after %s".formatted(key, site, value, version, before));
    }
    seen.put(key, new Seen(version, false));
  }
}
