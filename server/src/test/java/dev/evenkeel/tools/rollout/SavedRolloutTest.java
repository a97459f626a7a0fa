package dev.evenkeel.tools.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedRolloutTest {
  private static final String RELEASED =
      """
      {"format":1,"endpoint":"http://a:1","command":"restart","directory":"/d","id":"r1",\
      "clusterId":"c1","clusterVersion":6,"from":"0.6.0","to":"0.7.0","bakeSeconds":60,\
      "timeoutSeconds":300,"slowdownPercent":150,"ignored":["disk"],"stages":[\
      [{"node":1,"zone":"a","host":"a","url":"http://a:1"}],\
      [{"node":2,"zone":"b","host":"b","url":"http://b:1"}]],\
      "phase":"PAUSED","reason":"why","baked":1,"changed":[0,1],\
      "restarts":[{"member":1,"version":"0.7.0","run":"7"}],\
      "baseline":{"outcomes":[{"operation":"GetItem","outcome":"ok","count":5}],"successes":4,"millis":9},\
      "reference":[{"kind":"read","requests":8,"failures":2,"latencies":[[3,6]]}]}\
      """;

  @Test
  void releasedStateIsReadAndWrittenUnchanged() throws IOException {
    SavedRollout saved = SavedRollout.fromJson(RELEASED);

    assertThat(saved.plan().members())
        .map(saved.progress()::isUpgraded)
        .containsExactly(true, false);
    assertThat(saved.toJson()).isEqualTo(RELEASED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"format\":1 | \"format\":2 | a later release",
        "\"baked\":1, | '' | member 'baked' is missing",
        "[0,1] | [0,null] | member 'changed' has the wrong type",
        "[0,1] | [0,2] | it is damaged",
        "[0,1] | [0,1 | invalid JSON"
      })
  void damagedStateIsRejected(String valid, String damaged, String problem) {
    assertThatThrownBy(() -> SavedRollout.fromJson(RELEASED.replace(valid, damaged)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(problem);
  }
}
