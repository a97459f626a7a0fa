package dev.evenkeel.control.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Symptom;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that a page inhibits its own effects, and nothing else.
class InhibitionTest {
  private static final long MINUTE = 60_000;
  private AlarmState state = AlarmState.EMPTY;

  private Alarm raise(AlarmKind kind, String subject, int minute) {
    Alarm alarm = Alarm.raised(new Symptom(kind, subject, "summary", "cause"), minute * MINUTE);
    state = state.with(alarm);
    return alarm;
  }

  private List<Alarm> pagesAt(int minute) {
    return state.firing().stream()
        .filter(each -> !Inhibition.of(state, minute * MINUTE).containsKey(each.id()))
        .toList();
  }

  @Test
  void disksThatFillTogetherPageOnce() {
    Alarm first = raise(AlarmKind.DISK_FULL, "node 2", 1);
    raise(AlarmKind.DISK_FULL, "node 1", 2);
    raise(AlarmKind.ERROR_BUDGET_BURN, "region", 2);
    Alarm later = raise(AlarmKind.DISK_FULL, "node 3", 30);
    assertThat(pagesAt(31)).containsExactly(first, later);
  }

  @Test
  void anOutageAndWrongDataAlwaysPage() {
    raise(AlarmKind.DISK_FULL, "node 1", 1);
    Alarm outage = raise(AlarmKind.REGION_UNAVAILABLE, "region", 2);
    Alarm finding = raise(AlarmKind.SCRUB_FINDING, "region", 2);
    assertThat(pagesAt(3)).containsExactly(outage, finding);
  }

  @Test
  void anAlarmThatOutlastsItsCausePages() {
    Alarm outage = raise(AlarmKind.REGION_UNAVAILABLE, "region", 1);
    Alarm disk = raise(AlarmKind.DISK_FULL, "node 1", 1);
    state = state.with(outage.resolved(5 * MINUTE));
    assertThat(pagesAt(6)).isEmpty();
    assertThat(pagesAt(7)).containsExactly(disk);
  }

  @Test
  void aSilencedAlarmInhibitsNothing() {
    raise(AlarmKind.DISK_FULL, "node 1", 1);
    Alarm other = raise(AlarmKind.DISK_FULL, "node 2", 1);
    state = state.with(new AlarmState.Silence("DiskFull/node/1", 60 * MINUTE, "", 0));
    assertThat(pagesAt(2)).contains(other);
  }
}
