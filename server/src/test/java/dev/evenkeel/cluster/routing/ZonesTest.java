package dev.evenkeel.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ZonesTest {
  private static final Roster.Location OLD = new Roster.Location("a", "old", 9_000);
  private static final Roster.Location NEW = new Roster.Location("a", "new", 9_000);
  private static final Roster.Location OTHER = new Roster.Location("b", "other", 9_000);

  private final Zones zones = Zones.of(Roster.NONE.with(1, OLD).with(2, OTHER));

  @Test
  void publishedRosterAppliesOnlyToUnconfiguredNodes() {
    zones.learn(Roster.NONE.with(1, NEW).with(4, NEW));
    assertThat(zones.places()).containsOnlyKeys(1, 2, 4).containsEntry(1, OLD);
    assertThat(zones.of(NodeIdentity.of(4, 42))).isEqualTo("a");
    assertThat(zones.of(NodeIdentity.of(5, 42))).isEmpty();
  }

  @Test
  void removedNodeIsDropped() {
    zones.learn(Roster.NONE.without(2));
    assertThat(zones.zones()).containsOnlyKeys(1);
  }

  @Test
  void ignoresOlderRoster() {
    AtomicInteger changes = new AtomicInteger();
    zones.onChange(changes::incrementAndGet);
    Roster first = Roster.NONE.with(4, OLD);
    zones.learn(first.with(4, NEW));
    zones.learn(first);
    assertThat(zones.place(4)).isEqualTo(NEW);
    assertThat(changes).hasValue(1);
  }
}
