package dev.evenkeel.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.node.directory.ReceiverFile;
import dev.evenkeel.tools.push.Alertmanager;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveSettingsTest {
  @TempDir private Path directory;

  @Test
  void aStoredValueThatCannotBeParsedOrIsUnknownLeavesTheOwnValue() {
    LiveSettings settings = new LiveSettings(SettingsFixture.of(directory, "tables-max=7"));
    Supplier<Integer> tablesMax = settings.follow(CapacitySettings.TABLES_MAX);
    settings.apply(Map.of("tables-max", "9"));
    assertThat(tablesMax.get()).isEqualTo(9);

    settings.apply(Map.of("tables-max", "unlimited", "partitions", "2", "later-setting", "on"));

    assertThat(tablesMax.get()).isEqualTo(7);
    assertThat(settings.get(CapacitySettings.PARTITIONS)).isEqualTo(2);
  }

  @Test
  void aStoredWaitBelowTheMinimumLeavesTheOwnValue() {
    LiveSettings settings = new LiveSettings(SettingsFixture.of(directory));
    Supplier<Duration> wait = settings.follow(RepairSettings.REBUILD_AFTER);

    settings.apply(Map.of("rebuild-after", "1s"));

    assertThat(wait.get()).isEqualTo(Duration.ofMinutes(10));
  }

  @Test
  void aRestartedProcessHasTheStoredReceiversBeforeItReachesAQuorum() throws Exception {
    Settings own = SettingsFixture.of(directory, "alertmanager=http://own.test");
    LiveSettings first = new LiveSettings(own);
    first.keepReceiversIn(new ReceiverFile(directory));
    first.apply(Map.of("alertmanager", "http://a.test/?k=v,\nhttp://b.test", "tables-max", "9"));

    LiveSettings second = new LiveSettings(own);
    Supplier<AlarmReceivers> receivers = MonitoringWiring.receivers(second);
    second.keepReceiversIn(new ReceiverFile(directory));

    assertThat(receivers.get().alertmanagers())
        .containsExactly(alertmanager("http://a.test/?k=v"), alertmanager("http://b.test"));
    Path file = directory.resolve("alarm-receivers");
    assertThat(file).hasContent("alertmanager=http://a.test/?k=v,http://b.test");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    second.apply(Map.of());
    assertThat(receivers.get().alertmanagers()).containsExactly(alertmanager("http://own.test"));
    assertThat(file).doesNotExist();
  }

  private static AlarmReceiver alertmanager(String url) {
    return new Alertmanager(URI.create(url), "local");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alarm-webhook | https://user:se,cret@a.test:8443/x,http://secret | https://a.test:8443
          alarm-webhook | http://[::1]?token=secret@x | http://[::1]
          alertmanager | http://u:secret@a.test/secret, https://b.test#secret | http://a.test,https://b.test
          """)
  void showsOnlyTheOriginsOfStoredUrls(String name, String value, String shown) throws Exception {
    LiveSettings settings = new LiveSettings(SettingsFixture.of(directory));

    settings.apply(Map.of(name, value));

    assertThat(settings.stored()).containsExactly(Map.entry(name, shown));
    assertThat(settings.values(1))
        .filteredOn(each -> each.source().equals("cluster"))
        .extracting(Value::text)
        .containsExactly(shown);
  }

  @Test
  void namesTheSourceOfEachValue() throws Exception {
    Path file =
        Files.writeString(directory.resolve("node.properties"), "archive-full=reject-writes");
    Settings own =
        SettingsReader.read(
            Map.of(
                "config",
                file.toString(),
                "data-dir",
                directory.toString(),
                "function-timeout",
                "2m"),
            Map.of("EVENKEEL_METRICS_TABLES_MAX", "5"));

    assertThat(values(own))
        .extracting(each -> each.name() + "=" + each.text() + " " + each.source())
        .contains(
            "function-timeout=2m flag",
            "metrics-tables-max=5 variable",
            "archive-full=reject-writes file",
            "zone-round-trip=0ms default");
  }

  @Test
  void comparesSecretsWithoutShowingThemAndIgnoresTheSpelling() throws Exception {
    List<Value> first =
        values(
            SettingsFixture.of(
                directory, "alarm-webhook=https://example.com/secret1", "function-timeout=60s"));
    List<Value> second =
        values(
            SettingsFixture.of(
                directory, "alarm-webhook=https://example.com/secret2", "function-timeout=1m"));

    assertThat(first)
        .filteredOn(each ->
            second.stream()
                .noneMatch(other ->
                    other.name().equals(each.name()) && other.digest().equals(each.digest())))
        .extracting(Value::name)
        .containsExactly("alarm-webhook");
    assertThat(first.toString()).doesNotContain("secret1");
  }

  /// A node of the previous release would otherwise report a difference during an upgrade.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alarm-webhook    |              | null
          archive          | s3://one/a   | Bucket[name=one, prefix=a, endpoint=null]
          archive-full     | reject-writes | true
          buckets          | one=file:/b  | {one=Directory[path=/b]}
          restore-sources  | a=file:/a    | {a=RestoreSource[location=Directory[path=/a], region=, profile=]}
          sqs-queues       |              | []
          """)
  void digestsDoNotChangeBetweenReleases(String name, @Nullable String text, String digested)
      throws Exception {
    assertThat(values(SettingsFixture.of(directory, name + "=" + (text == null ? "" : text))))
        .filteredOn(each -> each.name().equals(name))
        .extracting(Value::digest)
        .containsExactly(
            UUID.nameUUIDFromBytes(digested.getBytes(StandardCharsets.UTF_8)).toString());
  }

  private static List<Value> values(Settings own) throws CommandException {
    LiveSettings settings = new LiveSettings(own);
    settings.compareLocal(new NodeEncryption(own));
    return settings.values(1);
  }
}
