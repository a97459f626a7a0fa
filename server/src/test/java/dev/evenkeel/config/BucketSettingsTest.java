package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketSettingsTest {
  @TempDir private Path directory;

  @Test
  void noBucketMayExposeTheArchiveOrTheDataDirectory() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), data);
    for (String bucket :
        List.of("backups", "all=file:" + directory, "keys=file:" + link.resolve("keys"))) {
      assertThatThrownBy(
              () -> SettingsFixture.of(data, "archive=s3://backups/one", "buckets=other," + bucket))
          .hasStackTraceContaining("must be separate from the archive");
    }
    assertThat(
            SettingsFixture.of(data, "archive=file:" + data.resolve("buckets/archive"))
                .buckets()
                .anyIn())
        .isNull();
  }

  @Test
  void aListReplacesTheDefaultDirectory() {
    assertThat(SettingsFixture.of(directory).buckets().anyIn())
        .isEqualTo(directory.resolve("buckets"));
    assertThat(SettingsFixture.of(directory, "buckets=exports").buckets())
        .isEqualTo(
            new BucketSettings(
                Map.of("exports", new ArchiveLocation.Bucket("exports", "", null)), null));
  }

  @Test
  void aRestoreSourceHasOneLocation() {
    assertThatThrownBy(
            () -> SettingsFixture.of(directory, "restore-sources=old=file:/a,old=file:/b"))
        .hasStackTraceContaining("'old' is listed twice");
  }

  @Test
  void eachRestoreSourceHasItsOwnOptions() {
    Settings settings =
        SettingsFixture.of(
            directory,
            "restore-sources=near=s3://one/a,far=s3://two/b?region=eu-west-1&profile=standby&endpoint=https://far:9000",
            "restore-sources-endpoint=https://near");

    assertThat(settings.get(BackupSettings.RESTORE_SOURCES))
        .isEqualTo(
            Map.of(
                "near",
                    new RestoreSource(
                        new ArchiveLocation.Bucket("one", "a", URI.create("https://near")), "", ""),
                "far",
                    new RestoreSource(
                        new ArchiveLocation.Bucket("two", "b", URI.create("https://far:9000")),
                        "eu-west-1",
                        "standby")));
    for (String option :
        List.of(
            "secret=hunter2", "endpoint=https://me:hunter2@far", "region", "region=a&region=b")) {
      assertThatThrownBy(
              () -> SettingsFixture.of(directory, "restore-sources=far=s3://two/b?" + option))
          .rootCause()
          .hasMessageContaining("of s3://two/b")
          .hasMessageNotContaining("hunter2");
    }
  }
}
