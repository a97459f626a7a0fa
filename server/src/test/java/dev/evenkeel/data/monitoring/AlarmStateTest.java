package dev.evenkeel.data.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlarmStateTest {
  private static final Alarm RAISED =
      Alarm.raised(new Symptom(AlarmKind.DISK_FULL, "node 1", "s", "c"), 100);

  @Test
  void theLaterStateWinsInBothDirections() {
    Alarm resolved = RAISED.resolved(200);
    List<Alarm> states =
        List.of(
            RAISED,
            RAISED.delivered(),
            RAISED.delivered().mitigated("m"),
            resolved,
            resolved.delivered(),
            Alarm.raised(RAISED.symptom(), 201));
    for (int i = 1; i < states.size(); i++) {
      AlarmState earlier = AlarmState.EMPTY.with(states.get(i - 1));
      AlarmState later = AlarmState.EMPTY.with(states.get(i));

      assertThat(earlier.merge(later)).isEqualTo(later).isEqualTo(later.merge(earlier));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DiskFull,true",
    "DiskFull/node,true",
    "DiskFull/node/1,true",
    "DiskFull/node/10,false",
    "Disk,false"
  })
  void aSilenceCoversWholePartsOfAnId(String prefix, boolean covers) {
    AlarmState state = AlarmState.EMPTY.with(new AlarmState.Silence(prefix, 500, "", 0));

    assertThat(state.isSilenced(RAISED, 499)).isEqualTo(covers);
    assertThat(state.isSilenced(RAISED, 500)).isFalse();
  }

  @Test
  void theLargestStateFitsIntoOneItemAndKeepsPages() {
    AlarmState state = AlarmState.EMPTY.with(RAISED);
    String text = "€".repeat(1_000);
    for (int i = 0; i < 500; i++) {
      Symptom symptom =
          new Symptom(AlarmKind.ERROR_BUDGET_SLOW_BURN, "table " + "t".repeat(252) + i, text, text);
      state =
          state
              .with(Alarm.raised(symptom, 1).mitigated("m".repeat(100)))
              .with(
                  new AlarmState.Silence(i + text.substring(0, 297), i, text.substring(0, 200), 0));
    }
    WireWriter out = MonitoringCodec.writer();
    MonitoringCodec.write(state, out);

    assertThat(out.finish().length).isLessThan(390_000);
    assertThat(state.firing()).contains(RAISED);
  }

  @Test
  void everyAlarmHasARunbookSection() throws IOException {
    String manual = Files.readString(Path.of("../docs/operate/alarms.md"));

    assertThat(AlarmKind.values())
        .allSatisfy(kind -> assertThat(manual).contains("\n### " + kind.label() + "\n"));
  }
}
