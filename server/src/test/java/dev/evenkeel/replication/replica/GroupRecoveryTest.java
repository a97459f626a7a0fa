package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.partition.SpeculativeState;
import dev.evenkeel.replication.partition.SplitEntry;
import dev.evenkeel.replication.vector.ReplicaVectors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests recovery, including that of split partitions, when a crash has reverted the store but not
/// the log.
class GroupRecoveryTest {
  private static final long SELF = 1;
  private static final Ballot BALLOT = new Ballot(1, SELF);
  private static final Partition PARENT = Partition.whole(7);
  private static final Configuration MEMBERS =
      Configuration.first(
          List.of(
              new Member(SELF, Member.Kind.STORAGE),
              new Member(2, Member.Kind.STORAGE),
              new Member(3, Member.Kind.STORAGE)));
  private static final long SPLIT = 1;
  private static final Bytes MIDDLE = new Bytes(new byte[] {(byte) 0x80});
  private static final SplitEntry SPLIT_ENTRY = new SplitEntry(20, MIDDLE, 0, PartitionStats.NONE);
  private static final Partition LEFT = SPLIT_ENTRY.children(PARENT).getFirst();
  private static final Partition RIGHT = SPLIT_ENTRY.children(PARENT).getLast();
  private static final List<byte[]> KEYS =
      IntStream.range(0, 40)
          .mapToObj(
              number -> StoredKeys.item(PARENT.table(), new AttributeValue.S("key" + number), null))
          .toList();

  private final MemoryItemStore store = MemoryItemStore.create();

  private static LogRecords.Encoded accepted(Value value) {
    return LogRecords.encode(new AcceptorRecord.Accepted(new Entry(SPLIT, BALLOT, value), 0), 0);
  }

  private static LogRecords.Encoded childStart(Partition child, Partition parent) {
    return LogRecords.firstOfChild(
        new LogRecords.ChildStart(child, parent.group(), BALLOT, SPLIT, MEMBERS));
  }

  private static void read(GroupRecovery recovery, Partition partition, LogRecords.Encoded line)
      throws IOException {
    recovery.record(
        partition.group(),
        line.kind(),
        line.ballot(),
        line.slot(),
        ByteBuffer.wrap(line.payload()));
  }

  private void store(ReplicaState... states) throws IOException {
    try (Batch batch = store.batch()) {
      for (ReplicaState state : states) {
        batch.put(StoredKeys.replicaState(state.partition().group()), state.encode());
      }
      KEYS.forEach(key -> batch.put(key, new byte[1]));
      store.write(batch);
    }
  }

  private void assertItemsAreLeftIn(Partition partition) throws IOException {
    for (byte[] key : KEYS) {
      assertThat(store.get(key) != null).isEqualTo(PartitionKeys.isIn(partition, key));
    }
  }

  @Test
  void rebasingASplitParentKeepsTheChildrensItems() throws IOException {
    store(ReplicaState.first(PARENT, MEMBERS));
    GroupRecovery recovery = GroupRecovery.of(store);
    read(recovery, PARENT, accepted(new Value.Split(BALLOT, SPLIT_ENTRY.encode())));
    read(recovery, LEFT, childStart(LEFT, PARENT));
    read(recovery, RIGHT, childStart(RIGHT, PARENT));
    read(recovery, PARENT, LogRecords.encode(new AcceptorRecord.Based(5, MEMBERS), 0));
    // The log no longer has the left child's split entry, but it has a record of one of its
    // children.
    Partition later = LEFT.split(new Bytes(new byte[] {0x40}), 30).getFirst();
    read(recovery, later, childStart(later, LEFT));
    List<ReplicaState> found =
        recovery.finish(SELF).stream().map(GroupRecovery.RecoveredReplica::state).toList();
    assertThat(found).extracting(ReplicaState::partition).containsExactly(PARENT, RIGHT, later);
    assertThat(found)
        .extracting(ReplicaState::phase)
        .containsExactly(
            ReplicaState.Phase.ENDED, ReplicaState.Phase.SERVING, ReplicaState.Phase.RESTORING);
    assertItemsAreLeftIn(RIGHT);
  }

  @Test
  void recordsOfARemovedParentDoNotAffectItsChildren() throws IOException {
    store(ReplicaState.first(PARENT, MEMBERS).removed(), ReplicaState.first(RIGHT, MEMBERS));
    GroupRecovery recovery = GroupRecovery.of(store);
    AcceptorRecord.Based base = new AcceptorRecord.Based(5, MEMBERS);
    read(recovery, PARENT, LogRecords.encode(base, 0));
    read(recovery, LEFT, LogRecords.first(LEFT, base));
    assertThat(recovery.finish(SELF))
        .extracting(found -> found.state().partition())
        .containsExactly(LEFT, RIGHT);
    assertItemsAreLeftIn(RIGHT);
  }

  /// Recovers from the given records and returns the slot up to which the log counts as truncated.
  private long truncated(AcceptorRecord... records) throws IOException {
    return recovered(records).truncated();
  }

  private void apply(Entry... entries) throws IOException {
    Applier applier =
        new Applier(
            store,
            new ReplicaVectors(store),
            new SpeculativeState(store),
            ReplicaState.first(PARENT, MEMBERS),
            _ -> {},
            new TimeCuts(),
            _ -> {});
    List.of(entries).forEach(applier::choose);
    applier.apply();
  }

  private static AcceptorRecord noop(long slot, long chosen) {
    return new AcceptorRecord.Accepted(new Entry(slot, BALLOT, new Value.Noop()), chosen);
  }

  private Recovered recovered(AcceptorRecord... records) throws IOException {
    GroupRecovery recovery = GroupRecovery.of(store);
    for (AcceptorRecord record : records) {
      read(recovery, PARENT, LogRecords.encode(record, 0));
    }
    return recovery.finish(SELF).getFirst().recovered();
  }

  @Test
  void aRejoinIsRecognizedInALogWithoutMarkers() throws IOException {
    ReplicaState joined = ReplicaState.based(PARENT, 360, MEMBERS, BALLOT);
    for (ReplicaState stored : List.of(joined, ReplicaState.first(PARENT, MEMBERS).removed())) {
      store(stored);
      Recovered recovered =
          recovered(noop(407, 406), noop(408, 407), new AcceptorRecord.Based(360, MEMBERS));
      assertThat(recovered.applied()).isEqualTo(360);
      assertThat(recovered.accepted()).isEmpty();
    }
  }

  @Test
  void aMemberThatMovesItsBaseKeepsItsVotesAboveIt() throws IOException {
    store(ReplicaState.first(PARENT, MEMBERS));
    assertThat(recovered(noop(1, 0), noop(2, 0), new AcceptorRecord.Based(1, MEMBERS)).accepted())
        .extracting(Entry::slot)
        .containsExactly(2L);
  }

  @Test
  void aGapInTheLogIsAnErrorUnlessALaterMembershipDiscardsIt() throws IOException {
    store(ReplicaState.first(PARENT, MEMBERS));
    assertThatIOException()
        .isThrownBy(() -> recovered(noop(7, 6), noop(8, 7)))
        .withMessageStartingWith("group 7 is missing slots up to 6 in the log");
    AcceptorRecord marker = new AcceptorRecord.Based(MembershipMarker.SLOT, MEMBERS);
    assertThat(recovered(noop(7, 6), noop(8, 7), marker, noop(1, 0), noop(2, 1)).applied()).isOne();
  }

  @Test
  void lastEntryIsServedIfItWasTheOneApplied() throws IOException {
    Entry entry = new Entry(1, BALLOT, new Value.Noop());
    apply(entry);

    assertThat(truncated(new AcceptorRecord.Accepted(entry, 0))).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 0"})
  void anEntryThatWasChosenBeforeAnElectionIsKept(long firstOpenSlot, long truncated)
      throws IOException {
    Ballot later = new Ballot(2, 2);
    Entry first = new Entry(1, BALLOT, new Value.Noop());
    Entry second = new Entry(2, later, new Value.Noop());
    apply(first, second);

    GroupRecovery recovery = GroupRecovery.of(store);
    read(recovery, PARENT, LogRecords.encode(new AcceptorRecord.Accepted(first, 0), 0));
    read(recovery, PARENT, LogRecords.encode(new AcceptorRecord.Promised(later), firstOpenSlot));
    read(recovery, PARENT, LogRecords.encode(new AcceptorRecord.Accepted(second, 0), 0));
    assertThat(recovery.finish(SELF).getFirst().recovered().truncated()).isEqualTo(truncated);
  }

  @Test
  void supersededEntryIsNeverServedAfterARestart() throws IOException {
    Ballot later = new Ballot(2, 2);
    AcceptorRecord superseded =
        new AcceptorRecord.Accepted(new Entry(1, BALLOT, new Value.Command(new byte[1])), 0);
    // Simulate a power failure after this entry is applied but before it is in the log.
    apply(new Entry(1, later, new Value.Noop()));

    assertThat(truncated(superseded)).isEqualTo(1);
    assertThat(
            truncated(
                superseded, new AcceptorRecord.Accepted(new Entry(2, later, new Value.Noop()), 1)))
        .isEqualTo(1);
  }
}
