package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteSettingsTest {
  private static Settings read(String roundTrip, String leaders) throws CommandException {
    return SettingsReader.readFlags(
        Map.of(
            "node",
            "1",
            "nodes",
            "1=a@localhost:1,2=b@localhost:2,3=c@localhost:3",
            "zone-round-trip",
            roundTrip,
            "leader-zones",
            leaders));
  }

  @ParameterizedTest
  @CsvSource({"0ms, 100, 500", "20ms, 260, 500", "70ms, 660, 1000", "200 ms, 1700, 2000"})
  void limitsFollowTheRoundTrip(String roundTrip, int slowRequest, int target)
      throws CommandException {
    Settings settings = read(roundTrip, "b, a");
    assertThat(settings.get(NodeSettings.LEADER_ZONES)).containsExactly("b", "a");
    assertThat(settings.get(MonitoringSettings.SLOW_REQUEST)).hasMillis(slowRequest);
    assertThat(settings.get(MonitoringSettings.LATENCY_TARGET)).hasMillis(target);
  }

  @ParameterizedTest
  @CsvSource({
    "201ms, a, at most 200ms",
    "70, a, a time such as",
    "70ms, d, but the zones are a",
    "70ms, a b, a list of zones"
  })
  void mistakesAreRejected(String roundTrip, String leaders, String message) {
    assertThatThrownBy(() -> read(roundTrip, leaders)).hasMessageContaining(message);
  }
}
