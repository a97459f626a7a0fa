package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.wal.LogRead;
import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests recovery from a crash while the log still holds records of a removed replica.
class RejoinTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final long GROUP = OnePartition.TABLE.id() + 1;
  private static final long BASE = 3;
  private static final Ballot BALLOT = new Ballot(1, 2);
  private static final PlacementMessage.Open JOIN =
      new PlacementMessage.Open(
          Partition.whole(GROUP),
          BASE,
          true,
          Configuration.first(List.of(new Member(2, Member.Kind.STORAGE))));

  private final OnePartition partition;

  RejoinTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  @Test
  void entriesOfTheEarlierMembershipAreDiscarded() throws Exception {
    join();
    accept(BASE + 6);
    remove();
    join();

    partition.restartWithoutFlush();

    assertThat(replica().delivered()).isEqualTo(BASE);
    assertThat(replica().log().read(BASE + 1, Long.MAX_VALUE, 1))
        .isEqualTo(new LogRead.Records(List.of()));
  }

  @Test
  void votesOfTheNewMembershipAreKept() throws Exception {
    join();
    remove();
    join();
    accept(BASE + 1);

    partition.restartWithoutFlush();

    assertThat(partition.node().replica(GROUP)).isNotNull();
    assertThat(SerialWork.await(replica().serial(), replica().participant()::ballot))
        .isEqualTo(BALLOT);
  }

  @Test
  void recordsOfARemovedReplicaAreReleasedAfterARestart() throws Exception {
    join();
    remove();
    for (int i = 0; partition.node().log().liveSegments() < 2; i++) {
      partition.put("key" + i, "v".repeat(300_000));
    }
    partition.store().flush();

    partition.restartWithoutFlush();

    Await.until(
        LIMIT,
        "one log segment",
        () -> {
          partition.node().requestFlush();
          return partition.node().log().liveSegments() == 1;
        });
    assertThat(partition.node().replica(GROUP)).isNull();
  }

  private void join() throws InterruptedException {
    Await.until(
        LIMIT, "the replica opens", () -> partition.node().open(JOIN).equals(Result.CONFIRMED));
  }

  private void remove() {
    assertThat(partition.node().drop(Objects.requireNonNull(partition.node().replica(GROUP))))
        .isEqualTo(Result.CONFIRMED);
  }

  private void accept(long slot) throws IOException {
    AcceptorRecord record =
        new AcceptorRecord.Accepted(new Entry(slot, BALLOT, new Value.Noop()), BASE);
    SerialWork.await(
        replica().serial(), () -> LogRecords.encode(record, 0).appendTo(replica().log()));
  }

  private StorageReplica replica() {
    return Objects.requireNonNull(partition.node().replica(GROUP));
  }
}
