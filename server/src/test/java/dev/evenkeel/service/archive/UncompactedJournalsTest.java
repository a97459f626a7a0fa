package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The archive is a replica that has kept every journal object of one node.
class UncompactedJournalsTest {
  private static final long INTERVAL_MICROS = 5_000_000;
  private static final int PER_DAY = 17_280;
  private static final long GROUP = 3;

  private final ObservedObjects objects = new ObservedObjects();
  private final RegionArchive archive = new RegionArchive(objects, "lost");
  private final List<JournalObject> uncompacted = new ArrayList<>();
  private JournalObject last = new JournalObject(1, 1L << 50, 0, true);
  private long slot;

  /// Adds objects, of which every `period`th has a batch.
  private void write(int count, int period, boolean isCompacted) throws IOException {
    for (int i = 1; i <= count; i++) {
      boolean hasBatch = i % period == 0;
      last = new JournalObject(1, last.micros() + INTERVAL_MICROS, hasBatch ? 1 : 0, true);
      if (!hasBatch) {
        objects.put(last.name(archive.layout()), new byte[0]);
        continue;
      }
      EncodedBatch batch =
          EncodedBatch.of(
              List.of(new Entry(++slot, Ballot.NONE, new Value.Noop())),
              0,
              HashChain.ofChecksumsAfter(0));
      last.write(archive, new byte[0], List.of(new JournalObject.Part(GROUP, batch)));
      if (isCompacted) {
        batch.write(archive.objects(), archive.layout().log(GROUP));
      } else {
        uncompacted.add(last);
      }
    }
  }

  @Test
  void aMonthOfCompactedObjectsIsNeitherListedNorRead() throws IOException {
    write(30 * PER_DAY, 300, true);
    write(700, 10, false);

    List<JournalObject> listed = UncompactedJournals.list(archive);

    assertThat(listed).containsAll(uncompacted).endsWith(last).hasSizeLessThan(3_000);
    assertThat(objects.lists + objects.gets).isLessThan(200);
  }

  @Test
  void batchesOfACompactionThatHasFailedForDaysAreListed() throws IOException {
    write(2 * PER_DAY, 300, true);
    write(3 * PER_DAY, 300, false);

    assertThat(UncompactedJournals.list(archive))
        .containsAll(uncompacted)
        .endsWith(last)
        .hasSizeLessThan(3_000);
  }

  @Test
  void idleHoursDoNotHideAnEarlierBatch() throws IOException {
    write(PER_DAY, 300, true);
    write(1_500, 10, false);
    write(5_000, Integer.MAX_VALUE, false);

    assertThat(UncompactedJournals.list(archive)).containsAll(uncompacted).endsWith(last);
  }
}
