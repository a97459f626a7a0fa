package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the archive's journals.
@ExtendWith(Silence.class)
@Tag("extended")
class ArchiveLayoutsTest {

  private static Calls successor(ArchivedRegion lost) {
    lost.stop();
    return Calls.start(2, 3, 2, region -> region.archiveAll(lost.archive.objects));
  }

  @Test
  void regionIsRestoredAlthoughEachNodesWatermarksAreDamaged() {
    ArchivedRegion lost = new ArchivedRegion(1, _ -> {});
    String items = lost.calls.items("tab");
    lost.stop();
    for (int node = 1; node <= 3; node++) {
      lost.archive.flip(lost.archive.names("/journal/000000000000000" + node).getLast());
    }
    Calls restored = successor(lost);

    assertThat(restored.ok("RestoreRegion", "{}").body()).doesNotContain("may be incomplete");

    restored.awaitActive("tab");
    assertThat(restored.items("tab")).isEqualTo(items);
  }

  @Test
  void restoreOfARegionNamesADamagedJournalObject() {
    ArchivedRegion lost = new ArchivedRegion(1, _ -> {});
    lost.stop();
    // Its name claims batches, and no later watermark shows that they are missing.
    String name =
        lost.archive
            .names("/journal/")
            .getLast()
            .replaceFirst("-.*", "-0000000000000063-0000000000000000");
    lost.archive.objects.put(name, new byte[0]);

    assertThat(successor(lost).ok("RestoreRegion", "{}").body()).contains(name + " is damaged");
  }

  @Test
  void steadyStateWritesOneObjectPerNodeAndListsNothing() {
    ArchivedRegion region =
        new ArchivedRegion(
            1,
            each -> {
              each.storage(StorageOptions.DEFAULT.withArchiveBacklog(each.storage().backlog()));
              each.archiveOptions(ArchiveOptions.DEFAULT);
            });
    region.calls.sleep(60 * SECOND);
    long lists = region.archive.lists;
    long puts = region.archive.puts;

    for (int interval = 0; interval < 20; interval++) {
      region.put("round-" + interval, 10);
    }

    assertThat(region.archive.lists - lists).isZero();
    assertThat(region.archive.puts - puts).isBetween(3 * 15L, 3 * 21L);
  }
}
