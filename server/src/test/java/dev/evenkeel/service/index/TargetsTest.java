package dev.evenkeel.service.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.service.index.IndexModel.Leader;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Lets several leaders of one table partition feed an index at once, while batches are lost,
/// repeated and delayed. [IndexModel] checks each index partition after every batch.
class TargetsTest {
  private static final int RUNS = 400;
  private static final int STEPS = 120;

  @Test
  void onlyAffectedPartitionsCostMessagesAndMemory() {
    IndexModel model = new IndexModel(1_000, new SplittableRandom(1));
    model.put(1, "a");
    Leader leader = model.newLeader(false);

    model.drain(leader);
    assertThat(model.messages()).as("to backfill one item").isEqualTo(1);
    model.put(1, "b");
    model.drain(leader);
    assertThat(model.messages()).as("after moving its entry").isEqualTo(3);
    model.storeCheckpoint(leader);
    model.put(1, "a");
    Leader next = model.newLeader(false);
    model.drain(next);

    assertThat(model.messages()).as("after a new leader has moved it back").isEqualTo(5);
    assertThat(next.targets.tracked()).isEmpty();
    model.checkComplete();
  }

  @Test
  void unresponsivePartitionDelaysNoOther() {
    IndexModel model = new IndexModel(1_000, new SplittableRandom(1));
    Leader leader = model.newLeader(false);
    model.drain(leader);
    model.put(1, "a");
    model.step(leader);
    IndexPosition stuck = leader.targets.floor();

    model.put(2, "b");
    model.step(leader);

    assertThat(model.messages()).isEqualTo(2);
    assertThat(leader.targets.floor()).isEqualTo(stuck);
    assertThat(leader.targets.backlog(model.applied())).isPositive();
  }

  @Test
  void indexConvergesWithCheckpoints() {
    for (long seed = 0; seed < RUNS; seed++) {
      try {
        run(new SplittableRandom(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static void run(RandomGenerator random) {
    IndexModel model = new IndexModel(1 + random.nextInt(6), random);
    for (int left = random.nextInt(12); left > 0; left--) {
      model.change();
    }
    model.deleteAllRecords();
    List<Leader> leaders = new ArrayList<>();
    int splitsAt = random.nextInt(4 * STEPS);
    for (int step = 0; step < STEPS; step++) {
      if (step == splitsAt) {
        model.splitTable();
      }
      if (leaders.isEmpty() || random.nextInt(15) == 0) {
        leaders.add(model.newLeader(random.nextInt(4) == 0));
      }
      Leader leader =
          random.nextBoolean() ? leaders.getLast() : leaders.get(random.nextInt(leaders.size()));
      switch (random.nextInt(20)) {
        case 0, 1, 2, 3, 4 -> model.change();
        case 5, 6, 7, 8, 9, 10 -> model.step(leader);
        case 11 -> model.storeCheckpoint(leader);
        case 12 -> model.splitIndexSometimes();
        default -> model.deliverAny();
      }
    }
    model.drain(random.nextBoolean() ? leaders.getLast() : model.newLeader(false));
    model.checkComplete();
    model.deliverLateBatches();
    model.checkComplete();
  }
}
