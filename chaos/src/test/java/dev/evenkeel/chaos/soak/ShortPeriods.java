package dev.evenkeel.chaos.soak;

import dev.evenkeel.chaos.ChangedSources;
import dev.evenkeel.chaos.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the server with retention periods of minutes, short histories and small log segments, so
/// that every cleanup runs many times.
final class ShortPeriods {
  /// What replaces a day of streams and of the archive.
  static final Duration DAY = Duration.ofMinutes(6);

  /// The file, the original text and its replacement.
  private static final String CHANGES =
      """
      cluster/catalogue/JobStore | ENDED_MAX = 30 | ENDED_MAX = 3
      cluster/catalogue/RegionHistory | RUNS_MAX = 1_000 | RUNS_MAX = 12
      cluster/catalogue/TransferStore | Duration.ofHours(8) | MINUTE.multipliedBy(3)
      cluster/catalogue/UnusedPages | Duration.ofHours(6) | MINUTE
      cluster/catalogue/UnusedPages | Duration.ofDays(1) | DAY
      cluster/memds/TableNames | RETAINED_MAX = 256 | RETAINED_MAX = 32
      config/SettingKeys | Duration.ofDays(value.integer(365)) | DAY.multipliedBy(value.integer(365))
      config/SettingKeys | Duration.ofDays(value.integer(400)) | MINUTE.multipliedBy(value.integer(400)).dividedBy(3)
      control/activity/Timeline | Duration.ofHours(1) | DAY
      control/alarm/CanaryRules | Duration.ofDays(1) | DAY
      control/availability/LiveReports | Duration.ofDays(1) | DAY
      control/slow/RecentRequests | int KEPT_MAX = 1_000 | int KEPT_MAX = 50
      data/model/Backup | Duration.ofDays(35) | DAY
      data/model/TableSettings | days * DAY_MILLIS | DAY.toMillis()
      data/model/TableStreams | Duration.ofHours(24) | DAY
      data/monitoring/AlarmState | ALARMS_MAX = 200 | ALARMS_MAX = 5
      data/stream/ShardReader | minusHours(1) | minusMinutes(1)
      engine/wal/LogOptions | "log", 64 << 20 | "log", 8 << 20
      engine/wal/LogOptions | 64L << 20, 5 | 64L << 20, 2
      replication/storagenode/SpaceReclaimer | Duration.ofMinutes(10) | MINUTE
      service/archive/ArchiveCleaner | TimeUnit.DAYS.toMicros(recovery.days()) | TimeUnit.MICROSECONDS.convert(DAY)
      service/archive/ArchiveOptions | 256L << 20 | 1L << 20
      service/archive/ArchiveOptions | Timing.DEFAULT, | new Timing(Timing.DEFAULT.archiveInterval(), MINUTE, Timing.DEFAULT.takeoverDelay(), DAY, MINUTE.dividedBy(2), DAY),
      service/archive/ArchiveRecords | Duration.ofDays(1) | DAY
      service/archive/GroupPosition | int OBJECTS_MAX = 256 | int OBJECTS_MAX = 8
      service/archive/RecoveryWindowCache | deletions.size() > CACHED_MAX | deletions.size() > 16
      service/backup/BackupPositioner | ORPHAN_AGE = Duration.ofHours(1) | ORPHAN_AGE = DAY
      service/transfer/TransferWorker | Duration.ofHours(1) | MINUTE
      service/transfer/TransferWorker | Duration.ofDays(90) | DAY
      """;

  private ShortPeriods() {}

  /// Returns the changes, and fails if one no longer fits the sources.
  static ChangedSources sources() throws IOException {
    ChangedSources sources = new ChangedSources();
    for (String change : CHANGES.lines().toList()) {
      String[] parts = change.split(" \\| ", -1);
      sources.replace(
          parts[0] + ".java",
          parts[1],
          parts[2]
              .replaceAll("\\bDAY\\b", "MINUTE.multipliedBy(" + DAY.toMinutes() + ")")
              .replace("MINUTE", "java.time.Duration.ofMinutes(1)"));
    }
    return sources;
  }

  /// Returns the command that runs the build with the JVM options of production.
  static List<String> build(Path directory) throws IOException {
    Path classes = directory.resolve("classes");
    sources().compile(classes);
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, ServerProcess.MAIN);
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.of(
                (classes + File.pathSeparator + ServerProcess.classPath())
                    .split(File.pathSeparator))
            .map(each -> Path.of(each).toAbsolutePath().toUri().toString())
            .collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(directory.resolve("evenkeel.jar")), manifest).close();
    return List.of(
        Path.of("../packaging/run").toRealPath().toString(),
        System.getProperty("java.home"),
        directory.toString());
  }
}
