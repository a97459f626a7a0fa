package dev.evenkeel.simulation.workload;

import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/// Checks eventually consistent reads. A read may be stale, but must return a value that was once
/// written to that key. Reads from one replica must also be monotonic while its process runs, which
/// is checked on counters that only increase.
public final class EventualReads implements Workload {
  private static final int KEYS = 3;

  private final Session session;
  private final ZonedRegion region;
  private final int clients;
  private final List<Set<String>> written = new ArrayList<>();

  public EventualReads(Session session, ZonedRegion region, int clients) {
    this.session = session;
    this.region = region;
    this.clients = clients;
    for (int key = 0; key < KEYS; key++) {
      written.add(new HashSet<>());
    }
  }

  @Override
  public void start() {
    for (int i = 0; i < clients; i++) {
      MonotonicCounter own = new MonotonicCounter(i);
      new Client(session, "eventual/" + i, client -> act(client, own)).start();
    }
  }

  private void act(Client client, MonotonicCounter own) {
    int key = client.random().nextInt(KEYS);
    switch (client.random().nextInt(5)) {
      case 0 -> put(client, key);
      case 1 -> own.raise(client);
      case 2, 3 -> own.readMonotonic(client, client.random().nextInt(clients));
      default -> read(client, key);
    }
  }

  private void put(Client client, int key) {
    String marker = client.region().markers().create();
    written.get(key).add(marker);
    String body =
        "{\"TableName\":\"%s\",\"Item\":{%s,\"v\":{\"S\":\"%s\"}}}"
            .formatted(Session.TABLE, Keys.json("e" + key), marker);
    client.call(
        "PutItem",
        body,
        response -> {
          if (response.isOk()) {
            session.acknowledged(marker);
          }
        });
  }

  private void read(Client client, int key) {
    String body =
        "{\"TableName\":\"%s\",\"ConsistentRead\":false,\"Key\":{%s}}"
            .formatted(Session.TABLE, Keys.json("e" + key));
    client.call(
        "GetItem",
        body,
        response -> {
          String value = response.string("v");
          if (value != null && !written.get(key).contains(value)) {
            throw new AssertionError("a read of e" + key + " saw " + value + ", never put there");
          }
        });
  }

  /// One client's increasing counter, and the values that the client has read from each replica.
  private final class MonotonicCounter {
    private final int client;
    private long number;

    /// The highest value read, by replica and key. A restarted node has new replica instances and
    /// starts afresh.
    private final Map<StorageReplica, Map<Integer, Long>> seen = new WeakHashMap<>();

    MonotonicCounter(int client) {
      this.client = client;
    }

    /// Increases the counter conditionally, so that a delayed earlier write cannot lower it.
    void raise(Client by) {
      String marker = by.region().markers().create();
      String body =
          """
          {"TableName":"%s","Key":{%s},"UpdateExpression":"SET n = :n, v = :m",\
          "ConditionExpression":"attribute_not_exists(n) OR n < :n",\
          "ExpressionAttributeValues":{":n":{"N":"%d"},":m":{"S":"%s"}}}\
          """
              .formatted(Session.TABLE, Keys.json("m" + client), ++number, marker);
      by.call(
          "UpdateItem",
          body,
          response -> {
            if (response.isOk()) {
              session.acknowledged(marker);
            }
          });
    }

    void readMonotonic(Client by, int of) {
      String body =
          "{\"TableName\":\"%s\",\"ConsistentRead\":false,\"Key\":{%s}}"
              .formatted(Session.TABLE, Keys.json("m" + of));
      ZonedNode node = region.any(by.random());
      byte[] key = Keys.stored(Session.TABLE_NUMBER, "m" + of);
      ServingReplica before = ServingReplica.at(node, key);
      region.call(
          node,
          "GetItem",
          body,
          by.reply(
              "GetItem",
              response -> {
                if (response.isOk()
                    && before != null
                    && before.equals(ServingReplica.at(node, key))) {
                  String found = response.number("n");
                  saw(before.replica, of, found == null ? 0 : Long.parseLong(found));
                }
              }));
    }

    private void saw(StorageReplica replica, int of, long found) {
      long before = seen.computeIfAbsent(replica, _ -> new HashMap<>()).merge(of, found, Math::max);
      if (found < before) {
        throw new AssertionError(
            "m%d was %d at a replica, and then %d: %s".formatted(of, before, found, replica));
      }
      region.hit("simulation.looked-again");
    }
  }

  /// The replica that serves eventually consistent reads on a node. If it is the same before and
  /// after a read, it served that read, unless the read was sent to another replica instead.
  ///
  /// @param restoredBytes reveals whether the replica was rebuilt in between
  private record ServingReplica(StorageReplica replica, long restoredBytes) {
    static @Nullable ServingReplica at(ZonedNode node, byte[] key) {
      StorageNode storage = node.storage();
      StorageReplica replica = storage == null ? null : ZonedRegion.replicaFor(storage, key);
      // A replica that is far behind passes reads to its leader.
      if (storage == null || replica == null || replica.lag().isFarBehind()) {
        return null;
      }
      long group = replica.group();
      // A node that has only a log replica, or is not a member, forwards reads to other nodes.
      List<Long> nodes = new RegionReplicas(new LocalNodes(List.of(storage))).nodes(group, false);
      return !nodes.isEmpty() && nodes.getFirst() == storage.self()
          ? new ServingReplica(replica, replica.restoredBytes())
          : null;
    }
  }
}
