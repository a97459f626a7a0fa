package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.message.HealthVerdict.Problem;
import dev.evenkeel.message.HealthVerdict.State;
import dev.evenkeel.node.RegionHealth.Report;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Verifies that each change in a health problem is logged once.
class RegionWatchTest {
  private static final Problem REFUSED = new Problem("node 2", "refused", "2 refuses", "2 is back");
  private static final Problem SILENT =
      new Problem("node 2", "no answer", "2 is silent", "2 is back");

  private final List<Problem> problems = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final RegionWatch watch =
      new RegionWatch(() -> new Report(State.AT_RISK, problems), log::add, log::add);

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      watch.look();
    }
  }

  @Test
  void aProblemIsSaidOnceAndItsEndToo() {
    problems.add(REFUSED);
    look(5);
    assertThat(log).containsExactly("2 refuses");
    problems.clear();
    look(5);
    assertThat(log).containsExactly("2 refuses", "2 is back");
  }

  @Test
  void whatHasPassedByTheNextLookIsNotSaid() {
    problems.add(REFUSED);
    look(1);
    problems.clear();
    look(2);
    assertThat(log).isEmpty();
  }

  @Test
  void anotherKindOfProblemIsSaid() {
    problems.add(REFUSED);
    look(2);
    problems.set(0, SILENT);
    look(3);
    assertThat(log).containsExactly("2 refuses", "2 is silent");
  }
}
