package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.config.SettingsReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveSettingsTest {
  @TempDir private Path directory;

  @Test
  void aStoredValueThatCannotBeParsedOrIsUnknownLeavesTheOwnValue() {
    LiveSettings settings = new LiveSettings(Map.of());
    Supplier<Integer> tablesMax = settings.follow(SettingKeys.TABLES_MAX, 7);
    settings.apply(Map.of("tables-max", "9"));
    assertThat(tablesMax.get()).isEqualTo(9);

    settings.apply(Map.of("tables-max", "unlimited", "partitions", "2", "later-setting", "on"));

    assertThat(tablesMax.get()).isEqualTo(7);
    assertThat(settings.follow(SettingKeys.PARTITIONS, 1).get()).isEqualTo(2);
  }

  @Test
  void namesTheSourceOfEachValue() throws Exception {
    Path file =
        Files.writeString(directory.resolve("node.properties"), "archive-full=reject-writes");
    Settings own =
        SettingsReader.open(
                Map.of(
                    "config",
                    file.toString(),
                    "data-dir",
                    directory.toString(),
                    "function-timeout",
                    "2m"),
                Map.of("EVENKEEL_METRICS_TABLES_MAX", "5"))
            .read();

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

  private static List<Value> values(Settings own) throws CommandException {
    LiveSettings settings = new LiveSettings(own.shown());
    LiveOptions.compareLocal(settings, own, new NodeEncryption(own));
    return settings.values(1);
  }
}
