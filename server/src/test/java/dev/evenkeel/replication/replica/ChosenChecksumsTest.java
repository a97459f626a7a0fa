package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChosenChecksumsTest {
  private final ChosenChecksums checksums = new ChosenChecksums();

  private static Entry entry(long slot) {
    return new Entry(slot, new Ballot(slot, 1), new Value.Command(new byte[] {(byte) slot}));
  }

  private void add(long first, long last) {
    LongStream.rangeClosed(first, last).forEach(slot -> checksums.add(entry(slot)));
  }

  @Test
  void checksumsContinueTheChainOfTheEntries() {
    assertThat(checksums.take(1, 2)).isEmpty();
    add(3, 20);
    HashChain start = HashChain.ofChecksumsAfter(4);

    assertThat(checksums.take(1, 4)).as("slots before the first recorded one").isEmpty();
    HashChain remembered =
        start.plusChecksums(checksums.take(5, 9)).plusChecksums(checksums.take(10, 30));

    assertThat(remembered)
        .isEqualTo(
            start.plus(
                LongStream.rangeClosed(5, 20)
                    .mapToObj(slot -> ArchivedLog.encode(entry(slot)))
                    .toList()));
  }

  @Test
  void nothingIsKeptUntilItIsRequestedOrAcrossAGap() {
    add(1, 3);
    assertThat(checksums.take(1, 3)).isEmpty();

    add(4, 5);
    add(7, 8);

    assertThat(checksums.take(4, 8)).isEmpty();
  }
}
