package dev.evenkeel.cluster.memds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests how the partition map applies the routes that leaders publish, in any order of arrival.
class PartitionMapTest {
  private static final long TABLE = 10;
  private static final Configuration MEMBERS =
      Configuration.first(
          List.of(
              new Member(node(1), Member.Kind.STORAGE),
              new Member(node(2), Member.Kind.STORAGE),
              new Member(node(3), Member.Kind.LOG)));

  private final PartitionMap map = new PartitionMap();

  private static long node(int number) {
    return NodeIdentity.of(number, 7);
  }

  private static Route route(Partition partition, int leader, long generation) {
    return new Route(partition, node(leader), generation, MEMBERS);
  }

  private static byte[] key(String partition) {
    return StoredKeys.item(TABLE, new AttributeValue.S(partition), null);
  }

  @Test
  void everyKeyIsFoundInItsPartition() {
    Partitioning table = new Partitioning(TABLE, 7);
    map.learn(route(Partition.whole(TABLE - 1), 3, 1));
    table.all().forEach(each -> map.learn(route(each, 1, 1)));
    map.learn(route(Partition.whole(TABLE + 100), 3, 1));
    for (int i = 0; i < 100; i++) {
      byte[] key = key("item " + i);
      Partition expected = table.partition(table.indexOf(key, Long.BYTES + 1));
      assertThat(map.find(key)).isEqualTo(route(expected, 1, 1));
    }
    table.all().forEach(each -> assertThat(map.find(each.group())).isEqualTo(route(each, 1, 1)));
    assertThat(map.find(StoredKeys.item(TABLE + 50, new AttributeValue.S("a"), null))).isNull();
  }

  @Test
  void newerRouteWins() {
    Partition partition = Partition.whole(TABLE);
    assertThat(map.learn(route(partition, 2, 5))).isTrue();
    assertThat(map.learn(route(partition, 1, 4))).isFalse();
    assertThat(map.learn(route(partition, 2, 5))).as("the route is already known").isFalse();
    Configuration next = MEMBERS.without(node(3));
    assertThat(map.learn(new Route(partition, node(2), 5, next))).isTrue();
    assertThat(Objects.requireNonNull(map.find(TABLE)).configuration()).isEqualTo(next);
  }

  /// Tries several arrival orders, including the parent's stale route last and the second child
  /// first.
  @Test
  void splitParentIsRetainedWithoutItsKeys() {
    Partition parent = Partition.whole(TABLE);
    List<Partition> children = parent.split(new Bytes(new byte[] {(byte) 0x80}), 20);
    for (List<Route> order :
        List.of(
            List.of(
                route(parent, 1, 3), route(children.get(0), 1, 3), route(children.get(1), 2, 4)),
            List.of(
                route(children.get(1), 2, 4), route(children.get(0), 1, 3), route(parent, 1, 3)),
            List.of(
                route(children.get(0), 1, 3), route(parent, 1, 3), route(children.get(1), 2, 4)))) {
      PartitionMap each = new PartitionMap();
      order.forEach(each::learn);
      for (int i = 0; i < 20; i++) {
        byte[] key = key("item " + i);
        int half = key[Long.BYTES + 1] < 0 ? 1 : 0;
        assertThat(Objects.requireNonNull(each.find(key)).group()).isEqualTo(20 + half);
      }
      assertThat(Objects.requireNonNull(each.find(TABLE)).partition())
          .isEqualTo(parent.withoutItems());
      assertThat(each.size()).isEqualTo(3);
      each.forget(TABLE);
      assertThat(each.find(TABLE)).isNull();
      assertThat(each.size()).isEqualTo(2);
    }
  }

  /// Covers the period before the second child's route has been published.
  @Test
  void keyPastPartitionEndIsNotFound() {
    Partition first = Partition.whole(TABLE).split(new Bytes(new byte[] {1}), 20).getFirst();
    map.learn(route(first, 1, 1));
    assertThat(map.find(key("somewhere behind"))).isNull();
    assertThat(map.lookUp(TABLE, key("somewhere behind"), 0)).isNull();
  }

  @Test
  void returnsRouteOnlyIfCallerIsStale() {
    Route route = route(Partition.whole(TABLE), 2, 5);
    map.learn(route);
    assertThat(map.lookUp(TABLE, key("a"), 0)).isEqualTo(route);
    assertThat(map.lookUp(TABLE, key("a"), route.stamp())).isNull();
    assertThat(map.lookUp(TABLE, new byte[0], route(route.partition(), 1, 5).stamp()))
        .isEqualTo(route);
  }

  @Test
  void countsReplicasAndLeadersPerNode() {
    map.learn(route(Partition.whole(TABLE), 2, 5));
    map.learn(route(Partition.whole(TABLE + 1), 1, 5));
    assertThat(map.spread().groups()).isEqualTo(2);
    assertThat(map.spread().of(2)).isEqualTo(new ReplicaDistribution.Share(2, 1));
    assertThat(map.spread().of(3)).isEqualTo(new ReplicaDistribution.Share(2, 0));
    assertThat(map.spread().of(9)).isEqualTo(new ReplicaDistribution.Share(0, 0));
  }

  /// The two maps intern the node identities in different orders, which must not affect the hashes.
  @Test
  void hashIsIndependentOfArrivalOrder() {
    PartitionMap other = new PartitionMap();
    for (int i = 0; i < 200; i++) {
      map.learn(route(Partition.whole(TABLE + i), 1 + i % 3, 1));
      other.learn(route(Partition.whole(TABLE + 199 - i), 1 + (199 - i) % 3, 1));
    }
    byte[] all = {};
    assertThat(other.compare(all, map.tree().hash())).isEqualTo(RoutingMessage.Compared.SAME);
    other.learn(route(Partition.whole(TABLE + 5), 1, 2));
    assertThat(other.compare(all, map.tree().hash()).ranges()).isNotEmpty();
  }
}
