package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Answer;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Deletes and recreates a table while one node is paused, so that node still has the old table
/// cached. If the old table had a stream, its partition is retained for stream readers.
@ExtendWith(Silence.class)
@Tag("extended")
class RecreatedTableTest {
  private static final long LIMIT = 60 * OneGroup.SECOND;
  private static final int LEASES = 20;
  private static final int SEEDS = 3;
  private static final int REQUESTS = 5;
  private static final String NAME = "{\"TableName\":\"%s\"}".formatted(Session.TABLE);
  private static final String STREAM =
      """
      {"TableName":"%s","StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"}}\
      """
          .formatted(Session.TABLE);

  /// Returns the failure message for one seed, or an empty string if it passed. Invoked through the
  /// class loader that contains the injected bug.
  static String verdict(long seed) {
    try {
      askTheOneThatIsLate(seed, true);
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @RepeatedTest(SEEDS)
  void aNodeThatIsLateNeitherReadsNorWritesTheFormerOne(RepetitionInfo seed) {
    askTheOneThatIsLate(seed.getCurrentRepetition(), false);
  }

  @RepeatedTest(SEEDS)
  void norOneWhoseStreamIsKept(RepetitionInfo seed) {
    askTheOneThatIsLate(seed.getCurrentRepetition(), true);
  }

  private static void askTheOneThatIsLate(long seed, boolean hasStream) {
    OneGroup group = new OneGroup(seed, LIMIT);
    group.start();
    ZonedNode leader = group.leader();
    ZonedNode late =
        group.region.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    ZonedNode other =
        group.region.nodes().stream().filter(node -> node != late).findFirst().orElseThrow();
    if (hasStream) {
      OneGroup.isOk(group.call(other, "UpdateTable", STREAM));
    }
    group.pass(OneGroup.SECOND);
    long wakes = group.simulator.nowNanos() + LEASES * ZonedRegion.leaseNanos();
    late.machine().pause(LEASES * ZonedRegion.leaseNanos());

    OneGroup.isOk(group.call(other, "DeleteTable", NAME));
    group.await(() -> !group.call(other, "DescribeTable", NAME).isOk());
    OneGroup.isOk(group.call(other, "CreateTable", Session.creation(Session.TABLE)));
    group.await(() -> group.put(other, 0).isOk());
    assertThat(group.simulator.nowNanos()).isLessThan(wakes);

    List<Answer> read = new ArrayList<>();
    List<Answer> written = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      group.region.call(late, "GetItem", OneGroup.reading(0), read::add);
      group.region.call(late, "PutItem", OneGroup.writing(1), written::add);
    }
    group.await(() -> read.size() == REQUESTS && written.size() == REQUESTS);
    assertThat(read)
        .filteredOn(Answer::isOk)
        .allSatisfy(each -> assertThat(each.body()).contains("\"0\""));
    boolean isThere = group.get(other, 1).body().contains("\"1\"");
    assertThat(written).noneMatch(answer -> answer.isOk() && !isThere);
    // A retained partition rejects the write explicitly, while a write to a deleted one times out.
    // A write sent over a connection that broke during the pause has an unknown outcome.
    assertThat(written)
        .anyMatch(
            answer -> answer.isOk() || !hasStream || answer.body().contains("outcome of this"));
  }
}
