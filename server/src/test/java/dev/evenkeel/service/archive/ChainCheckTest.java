package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChainCheckTest {
  private static final HashChain START = HashChain.ofChecksumsAfter(0);

  /// Returns a batch of no-ops, or of membership changes that differ by `history`.
  private static EncodedBatch batch(
      long first, long last, long history, @Nullable HashChain before) {
    Value value =
        history == 0
            ? new Value.Noop()
            : new Value.Reconfigure(
                Configuration.first(List.of(new Member(history, Member.Kind.STORAGE))));
    EncodedBatch chained =
        EncodedBatch.of(
            LongStream.rangeClosed(first, last)
                .mapToObj(slot -> new Entry(slot, Ballot.NONE, value))
                .toList(),
            0,
            before == null ? new HashChain(0, 0) : before);
    LogBatch header = chained.header();
    return before != null
        ? chained
        : new EncodedBatch(
            new LogBatch(last, first, header.micros(), header.bytes(), header.digest(), null, null),
            chained.records());
  }

  @Test
  void chainDoesNotDependOnBatchBoundaries() throws IOException {
    EncodedBatch first = batch(1, 3, 1, START);
    EncodedBatch second = batch(4, 5, 1, first.header().after());
    ChainCheck chain = new ChainCheck(7, 0, null);

    chain.advance(first);
    chain.advance(batch(1, 4, 1, START));
    chain.advance(second);

    assertThat(chain.slot()).isEqualTo(5);
    assertThat(EncodedBatch.joined(List.of(first, second)).header())
        .isEqualTo(batch(1, 5, 1, START).header());
  }

  @Test
  void identicalEntriesAfterDifferentOnesAreRejected() {
    EncodedBatch foreign = batch(4, 5, 0, batch(1, 3, 2, START).header().after());
    HashChain own = batch(1, 3, 1, START).header().after();

    assertThatThrownBy(() -> new ChainCheck(7, 3, own).advance(foreign))
        .hasMessageContaining("another history");
    assertThatThrownBy(() -> new ChainCheck(7, 3, own).advance(foreign.header()))
        .hasMessageContaining("another history");
    assertThatThrownBy(() -> new ChainCheck(7, 3, own).advance(batch(1, 5, 2, START)))
        .hasMessageContaining("another history");
  }

  @Test
  void chainsOfDifferentKindsAreNotCompared() throws IOException {
    ChainCheck chain = new ChainCheck(7, 0, null);

    chain.advance(batch(1, 3, 1, new HashChain(0, 0)));
    chain.advance(batch(1, 5, 1, START));

    assertThat(chain.slot()).isEqualTo(5);
  }

  @Test
  void chainMayBeginAfterBatchesWithoutOne() throws IOException {
    ChainCheck chain = new ChainCheck(7, 0, null);

    chain.advance(batch(1, 3, 1, null));
    chain.advance(batch(4, 5, 1, HashChain.ofChecksumsAfter(3)));

    assertThat(chain.slot()).isEqualTo(5);
  }
}
