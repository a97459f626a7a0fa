package dev.evenkeel.simulation.scrub;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.findings;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.firstKey;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.get;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.key;
import static dev.evenkeel.simulation.scrub.ScrubbedRegion.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests scheduled scrub cycles, and the checks that need no second replica.
@ExtendWith(Silence.class)
@Tag("extended")
class ScrubCycleTest {
  @Test
  void cycleRepairsAReplicaWithoutARequest() throws IOException {
    ScrubbedRegion region = new ScrubbedRegion(3, Duration.ofSeconds(5));
    long table = region.group("tab", null);
    ZonedNode follower = region.followers(table).getFirst();
    ScrubbedRegion.set(follower, key(table, "item-1"), null);

    region.calls.untilOk(
        "DescribeScrub",
        "{}",
        status -> findings(status).contains("replica resolved " + follower.number()));

    assertThat(get(follower, key(table, "item-1"))).isNotNull();
  }

  @Test
  void cycleResumesAfterAllNodesRestart() {
    ScrubbedRegion region = new ScrubbedRegion(3, Duration.ofSeconds(30));
    Probes probes = region.calls.region.telemetry().probes();
    region.calls.untilOk(
        "DescribeScrub",
        "{}",
        status -> status.contains("\"number\":2,") && status.contains("\"total\":6,\"equal\":3"));
    long before = probes.count("scrub.replicas-compared") + probes.count("scrub.indexes-compared");

    region.storageNodes().forEach(node -> node.machine().kill());
    region.calls.untilOk("DescribeScrub", "{}", "\"number\":2,\"running\":false");

    assertThat(region.status()).contains("\"total\":6,\"equal\":6");
    assertThat(probes.count("scrub.replicas-compared") + probes.count("scrub.indexes-compared"))
        .isEqualTo(before + 3);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCAL_INDEX_ENTRY", "EXPIRY_ENTRY"})
  void missingAndStrayEntriesAreDerivedAgain(StoredKeys.Kind kind) throws IOException {
    ScrubbedRegion region = withoutArchive();
    long table = region.group("tab", null);
    ZonedNode node = region.leader(table);
    byte[] missing = firstKey(node, table, kind);
    byte[] value = get(node, missing);
    byte[] stray = StoredKeys.successor(missing);
    region.setEverywhere(missing, null);
    region.setEverywhere(stray, value);

    String status = region.scrub();

    assertThat(findings(status)).containsExactly("local-entries resolved 0");
    assertThat(request(status))
        .contains("\"equal\":2,\"singleCopy\":4,\"different\":0,\"notCompared\":0");
    assertThat(get(node, missing)).isEqualTo(value);
    assertThat(get(node, stray)).isNull();
  }

  @Test
  void wrongItemCountIsCorrected() throws IOException {
    ScrubbedRegion region = withoutArchive();
    region.setEverywhere(key(region.group("tab", null), "item-1"), null);

    assertThat(findings(region.scrub())).contains("totals resolved 0");
    assertThat(region.calls.ok("DescribeTable", "{'TableName':'tab'}").body())
        .contains("\"ItemCount\":9")
        .doesNotContain("\"ItemCount\":10");
  }

  @Test
  void itemThatKeepsChangingRaisesNoAlarm() {
    ScrubbedRegion region = new ScrubbedRegion(3, Duration.ofSeconds(1));
    long end = region.calls.simulator.nowNanos() + 10 * SECOND;
    Probes probes = region.calls.region.telemetry().probes();
    long before = probes.count("scrub.indexes-compared");

    for (int i = 0; region.calls.simulator.nowNanos() < end; i++) {
      region.put("item-1", i % 2 == 0 ? "even" : "odd");
    }

    assertThat(findings(region.status())).isEmpty();
    assertThat(probes.count("scrub.indexes-compared")).isGreaterThan(before + 5);
  }

  /// Returns a single node that archives nothing.
  private static ScrubbedRegion withoutArchive() {
    ScrubbedRegion region = new ScrubbedRegion(1, Duration.ZERO);
    region.calls.region.archiveOptions(ArchiveOptions.DEFAULT.recoverableTablesOnly());
    region.storageNodes().forEach(node -> node.machine().kill());
    region.calls.sleep(SECOND);
    return region;
  }
}
