package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.simulation.Answer;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.workload.Session;
import dev.evenkeel.storagenode.StorageNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Suspends a leader's machine for longer than its lease, so that it wakes up to queued reads. Its
/// clocks either kept running or were frozen in the meantime.
@ExtendWith(Silence.class)
@Tag("extended")
class SuspendedLeaderTest {
  private static final long SECOND = 1_000_000_000;
  private static final long GROUP = 2;
  private static final int LEASES = 20;
  private static final String READ =
      """
      {"TableName":"%s","ConsistentRead":true,"Key":{"pk":{"S":"a"},"sk":{"S":"b"}}}\
      """
          .formatted(Session.TABLE);
  private static final int SEEDS = 5;

  /// The number of reads queued for the suspended leader.
  private static final int READS = 20;

  /// Returns the failure message for one seed, or an empty string if it passed. Invoked through the
  /// class loader that contains the injected bug.
  static String verdict(long seed) {
    try {
      readAfterHeartbeats(seed, 0);
      readAfterHeartbeats(seed, 2 * LEASES);
      readUnheard(seed);
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @RepeatedTest(SEEDS)
  void aLeaderReadsNothingThatIsNoLongerTrue(RepetitionInfo seed) {
    Simulator simulator = new Simulator(seed.getCurrentRepetition());
    ZonedRegion region = region(simulator);
    ZonedNode leader = Objects.requireNonNull(region.leader(GROUP));
    put(simulator, region, leader, "old");
    leader.machine().pause(LEASES * ZonedRegion.leaseNanos());
    await(simulator, () -> region.leader(GROUP) != null && region.leader(GROUP) != leader);
    put(simulator, region, Objects.requireNonNull(region.leader(GROUP)), "new");
    requireNew(read(simulator, region, leader));
  }

  /// After a VM pause with frozen clocks, the leader's lease still appears valid. Another node
  /// became leader while it was unreachable. It then receives heartbeats, followed by the reads.
  @RepeatedTest(SEEDS)
  void aLeaderWhoseClocksStoodStillReadsNothingThatIsNoLongerTrue(RepetitionInfo seed) {
    readAfterHeartbeats(seed.getCurrentRepetition(), 0);
  }

  /// The other nodes were suspended earlier and for longer, so their messages appear merely
  /// delayed.
  @RepeatedTest(SEEDS)
  void aLeaderThatIsHeldLastReadsNothingThatIsNoLongerTrue(RepetitionInfo seed) {
    readAfterHeartbeats(seed.getCurrentRepetition(), 2 * LEASES);
  }

  /// @param leasesBefore how many lease durations the other nodes' clocks were frozen for
  ///     beforehand
  private static void readAfterHeartbeats(long seed, int leasesBefore) {
    Simulator simulator = new Simulator(seed);
    ZonedRegion region = region(simulator);
    ZonedNode held = Objects.requireNonNull(region.leader(GROUP));
    if (leasesBefore > 0) {
      long nanos = leasesBefore * ZonedRegion.leaseNanos();
      long awake = simulator.nowNanos() + nanos + 5 * ZonedRegion.leaseNanos();
      region.nodes().stream()
          .filter(node -> node != held)
          .forEach(node -> node.machine().suspend(nanos));
      await(simulator, () -> simulator.nowNanos() - awake > 0 && region.leader(GROUP) == held);
    }
    put(simulator, region, held, "old");
    held.machine().suspend(LEASES * ZonedRegion.leaseNanos());
    region.network().isolate(held.number());
    putAtAnother(simulator, region, held);
    region.network().heal();
    long healed = simulator.nowNanos();
    await(simulator, () -> simulator.nowNanos() - healed > 2 * SECOND);
    requireNew(read(simulator, region, held));
  }

  /// The machine resumes with its wall clock corrected, but receives no messages. Once it has
  /// compared its two clocks, it must stop serving reads, although its old lease still appears
  /// valid.
  @RepeatedTest(SEEDS)
  void aLeaderWhoseWallClockWentOnReadsNothingThatIsNoLongerTrue(RepetitionInfo seed) {
    readUnheard(seed.getCurrentRepetition());
  }

  private static void readUnheard(long seed) {
    Simulator simulator = new Simulator(seed);
    ZonedRegion region = region(simulator);
    ZonedNode held = Objects.requireNonNull(region.leader(GROUP));
    put(simulator, region, held, "old");
    long nanos = LEASES * ZonedRegion.leaseNanos();
    long wakes = simulator.nowNanos() + nanos;
    held.machine().suspend(nanos);
    held.machine().jumpClock(nanos / 1_000);
    region.network().isolate(held.number());
    putAtAnother(simulator, region, held);
    await(simulator, () -> simulator.nowNanos() - wakes > ZonedRegion.leaseNanos() / 4);
    assertThat(read(simulator, region, held))
        .allSatisfy(answer -> assertThat(answer.isOk()).isFalse());
  }

  private static void putAtAnother(Simulator simulator, ZonedRegion region, ZonedNode held) {
    await(simulator, () -> leaderBut(region, held) != null);
    put(simulator, region, Objects.requireNonNull(leaderBut(region, held)), "new");
  }

  private static @Nullable ZonedNode leaderBut(ZonedRegion region, ZonedNode held) {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      StorageReplica replica = storage == null ? null : storage.replica(GROUP);
      if (node != held && replica != null && replica.serves()) {
        return node;
      }
    }
    return null;
  }

  private static List<Answer> read(Simulator simulator, ZonedRegion region, ZonedNode node) {
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < READS; i++) {
      region.call(node, "GetItem", READ, answers::add);
    }
    await(simulator, () -> answers.size() == READS);
    return answers;
  }

  private static void requireNew(List<Answer> answers) {
    assertThat(answers)
        .allSatisfy(answer -> {
          assertThat(answer.kind()).isEqualTo(Answer.Kind.OK);
          assertThat(answer.body()).contains("new");
        });
  }

  private static ZonedRegion region(Simulator simulator) {
    ZonedRegion region = new ZonedRegion(simulator, 4);
    region.start();
    await(simulator, region::serves);
    ZonedNode first = region.nodes().iterator().next();
    boolean[] created = new boolean[1];
    region.call(first, "CreateTable", Session.creation(Session.TABLE), _ -> created[0] = true);
    await(simulator, () -> created[0] && region.leader(GROUP) != null);
    return region;
  }

  private static void put(Simulator simulator, ZonedRegion region, ZonedNode node, String value) {
    boolean[] done = new boolean[1];
    put(region, node, value, done);
    await(simulator, () -> done[0]);
  }

  /// Retries the write until it is acknowledged.
  private static void put(ZonedRegion region, ZonedNode node, String value, boolean[] done) {
    region.call(
        node,
        "PutItem",
        """
        {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"b"},"v":{"S":"%s"}}}\
        """
            .formatted(Session.TABLE, value),
        answer -> {
          done[0] = answer.isOk();
          if (!done[0]) {
            put(region, node, value, done);
          }
        });
  }

  private static void await(Simulator simulator, BooleanSupplier condition) {
    simulator.runUntil(condition, 60 * SECOND);
  }
}
