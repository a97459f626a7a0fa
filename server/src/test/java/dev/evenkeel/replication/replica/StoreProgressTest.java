package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the state that a checkpoint saves.
class StoreProgressTest {
  /// A task that runs on the replica's serial executor.
  private interface Work<T> {
    T run() throws IOException;
  }

  private final OnePartition partition;
  private final StorageReplica replica;

  StoreProgressTest() throws IOException {
    partition = new OnePartition();
    replica = partition.replica();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private <T> T onSerial(Work<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    replica
        .serial()
        .execute(() -> {
          try {
            result.complete(work.run());
          } catch (IOException | AssertionError e) {
            result.completeExceptionally(e);
          }
        });
    return result.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static Entry noop(long slot) {
    return new Entry(slot, new Ballot(1, 1), new Value.Noop());
  }

  /// An entry is applied after the checkpoint is requested but before it runs. Saving the earlier
  /// state would lose that entry.
  @Test
  void checkpointSavesTheStateAtTheTimeItRuns() {
    long next = replica.state().appliedSlot() + 1;
    CompletableFuture<StoreProgress.Saved> requested =
        onSerial(() -> {
          CompletableFuture<StoreProgress.Saved> saved = replica.progress().save();
          replica.applier().choose(noop(next));
          replica.applier().apply();
          return saved;
        });
    ReplicaState after = onSerial(replica::state);
    assertThat(requested).isCompletedWithValueMatching(saved -> saved.slot() == next);
    assertThat(after.appliedSlot()).isEqualTo(next);
    assertThat(after.promised()).isEqualTo(replica.participant().ballot());
  }

  @Test
  void rejectsAStateThatRegresses() {
    ReplicaState before = replica.state();
    partition.put("a", "1");
    onSerial(() ->
        assertThatThrownBy(() -> replica.applier().replace(before, null))
            .hasMessageContaining("replica state regresses from SERVING"));
  }

  @Test
  void rejectsDuplicateAndSkippedEntries() {
    Applier applier = replica.applier();
    long next = replica.state().appliedSlot() + 1;
    List<Entry> taken =
        onSerial(() -> {
          assertThatThrownBy(() -> applier.choose(noop(next + 1)))
              .isInstanceOf(AssertionError.class);
          applier.choose(noop(next));
          assertThatThrownBy(() -> applier.choose(noop(next))).isInstanceOf(AssertionError.class);
          return applier.takeChosen();
        });
    assertThat(taken).containsExactly(noop(next));
  }
}
