package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the settings with which containers start without manual steps.
class ContainerSettingsTest {
  @Test
  void secretFileIsStrippedAndNeverPrinted(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("secret"), "0123456789abcdef\n");
    Settings settings =
        SettingsReader.readFlags(
            Map.of("initial-key-id", "first", "initial-key-secret-file", file.toString()));
    assertThat(settings.secrets().initialKey())
        .isEqualTo(new SecuritySettings.InitialKey("first", "0123456789abcdef"));
    assertThat(settings.toString()).doesNotContain("0123456789abcdef");
  }

  @Test
  void secretsComeFromVariables() throws Exception {
    Map<String, String> variables =
        Map.of(
            "EVENKEEL_INITIAL_KEY_SECRET", "0123456789abcdef",
            "EVENKEEL_ALARM_WEBHOOK", "https://user:s@host");
    Settings settings =
        SettingsReader.read(
            Map.of("initial-key-id", "first", "alertmanager", "http://host/a@b"), variables);
    assertThat(settings.secrets().initialKey())
        .isEqualTo(new SecuritySettings.InitialKey("first", "0123456789abcdef"));
    Map<String, String> both = Map.of("initial-key-id", "first", "initial-key-secret-file", "f");
    assertThatThrownBy(() -> SettingsReader.read(both, variables))
        .hasMessageContaining("requires either");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          initial-key-id=first                                 | requires either
          initial-key-id=first initial-key-secret=s            | set EVENKEEL_INITIAL_KEY_SECRET instead
          alarm-webhook=https://user:s@host/path               | set EVENKEEL_ALARM_WEBHOOK instead
          alertmanager=http://a,http://user:s@b                | set EVENKEEL_ALERTMANAGER instead
          otlp-endpoint=http://token@host                      | set EVENKEEL_OTLP_ENDPOINT instead
          functions=audit=https://user:s@host                  | set EVENKEEL_FUNCTIONS instead
          initial-key-secret-file=f                            | requires --initial-key-id
          initial-key-id=first initial-key-secret-file=missing | missing is not a readable
          initial-key-id=first allow-anonymous=true            | cannot be used with
          allow-anonymous=true node=1 nodes=1=a@host:1         | only to a single-process
          bootstrap=true node=1 nodes=1=a@host:1               | requires --join
          bootstrap=true join=host:1 zone=a roles=router       | a router stores no data
          stop-wait=1m                                         | multi-node cluster
          """)
  void rejectsInvalidCombinations(String flags, String message) {
    Map<String, String> parsed =
        Stream.of(flags.split(" "))
            .map(flag -> flag.split("=", 2))
            .collect(Collectors.toMap(flag -> flag[0], flag -> flag[1]));
    assertThatThrownBy(() -> ServerSettings.stopWait(SettingsReader.readFlags(parsed)))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(message);
  }

  @Test
  void commandsInANodesContainerAcceptItsStopWait() throws Exception {
    Settings settings = SettingsReader.read(Map.of(), Map.of("EVENKEEL_STOP_WAIT", "60s"));
    assertThat(settings.get(ServerSettings.STOP_WAIT)).hasMinutes(1);
  }

  @ParameterizedTest
  @CsvSource({
    "fd00::a:1, [fd00::a:1]",
    "[fd00::1], [fd00::1]",
    "1:2:3:4:5:6:7:8, [1:2:3:4:5:6:7:8]",
    "10.0.0.1, 10.0.0.1"
  })
  void clientUrlAcceptsAnyPodAddress(String address, String host) throws Exception {
    Settings settings =
        SettingsReader.readFlags(Map.of("client-url", "https://" + address + ":8000"));

    assertThat(settings.find(MonitoringSettings.CLIENT_URL)).hasHost(host).hasPort(8000);
  }
}
