package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.value;

import dev.evenkeel.platform.encryption.KeySource;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The settings of the archive, and of restores from other archives.
public final class BackupSettings {
  /// Prefix segments must not start with a dot, because some servers store objects as files.
  private static final Pattern BUCKET =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*)/?");

  private static final Pattern SOURCE = Pattern.compile("([\\w.-]{1,64})=(.+)");

  static final SettingTopic TOPIC = new SettingTopic("Backups");

  public static final SettingKey<ArchiveLocation> ARCHIVE =
      TOPIC.everyday(
          optional("archive", "LOCATION", BackupSettings::location).compared(),
          "Archive for backups: file:/path or s3://bucket/prefix. All nodes must share it (default: in the data directory, or none in a multi-node cluster).");

  public static final SettingKey<URI> ARCHIVE_ENDPOINT =
      TOPIC.add(
          optional("archive-endpoint", "URL", SettingValue::storeUrl),
          "Endpoint of an S3-compatible archive server, as http://host:port (default: AWS S3).");

  public static final SettingKey<String> PREVIOUS_ARCHIVE =
      TOPIC.add(
          optional("previous-archive", "URL", SettingValue::value),
          "Confirm a change of --archive, by naming the location of the last start or 'none'.");

  public static final SettingKey<Duration> ARCHIVE_INTERVAL =
      TOPIC.add(
          optional("archive-interval", "SECONDS", "5", BackupSettings::interval).storedByCluster(),
          "Seconds between a node's uploads of new log records (default: {default}).");

  public static final SettingKey<Long> ARCHIVE_MAX =
      TOPIC.add(
          optional("archive-max", "SIZE", SettingValue::bytes),
          "Maximum size of a file: archive (default: a fifth of the disk if it is in the data directory, otherwise unlimited).");

  public static final SettingKey<Long> ARCHIVE_BACKLOG_MAX =
      TOPIC.add(
          optional(
              "archive-backlog-max", "SIZE", "10GB", value -> value.bytesAtLeast(1 << 30, "1 GB")),
          "Maximum amount of unarchived log that a node retains (default: {default}).");

  /// True if writes are rejected while the backlog is full.
  public static final SettingKey<Boolean> ARCHIVE_FULL =
      TOPIC.add(
          optional("archive-full", "POLICY", "leave-gap", BackupSettings::rejectsWrites).compared(),
          "What to do when --archive-backlog-max is exceeded. leave-gap: skip part of the log, so some points in time cannot be restored. reject-writes: reject writes until the archive catches up (default: {default}).");

  public static final SettingKey<Duration> ARCHIVE_COMPARED =
      TOPIC.add(
          optional("archive-compared", "DAYS", "1", value -> Duration.ofDays(value.integer(365)))
              .storedByCluster(),
          "Minimum days between scrub cycles that compare the archive with the stored data; 0 disables the comparison (default: {default}).");

  public static final SettingKey<Long> BACKUP_MAX =
      TOPIC.add(
          value("backup-max", "SIZE", SettingValue.DEFAULT_RATE, SettingValue::rate),
          "Maximum bytes per second that this process reads for backups and archive snapshots while it serves clients (default: 4MB per CPU under load, otherwise unlimited).");

  public static final SettingKey<Map<String, RestoreSource>> RESTORE_SOURCES =
      TOPIC.add(
          list("restore-sources", "NAME=LOCATION,...", BackupSettings::sources).compared(),
          "Other archives that 'evenkeel restore from' may read: file:/path, or s3://bucket/prefix with an optional ?region=NAME&profile=NAME&endpoint=URL.");

  public static final SettingKey<URI> RESTORE_SOURCES_ENDPOINT =
      TOPIC.add(
          optional("restore-sources-endpoint", "URL", SettingValue::storeUrl),
          "Endpoint of the S3-compatible server that has those archives (default: AWS S3).");

  public static final SettingKey<KeySource> RESTORE_SOURCES_KEYS =
      TOPIC.add(
          optional("restore-sources-keys", "FILE", EncryptionSettings::keyFile),
          "Key file for reading those archives (default: this cluster's keys).");

  private BackupSettings() {}

  static void resolve(SettingsReader reader, @Nullable MemberSettings member)
      throws CommandException {
    boolean inMemory = reader.get(ServerSettings.IN_MEMORY);
    if (inMemory && reader.isSet(ARCHIVE)) {
      throw reader.error(ARCHIVE, " cannot be used with --in-memory");
    }
    // A multi-node cluster has no default, because its nodes must share the archive.
    Path directory = inMemory ? null : reader.get(ServerSettings.DATA_DIR);
    reader.setDefault(
        ARCHIVE, member == null ? Settings.defaultArchive(directory) : new ArchiveLocation.None());
    if (reader.get(ARCHIVE) instanceof ArchiveLocation.Bucket(var name, var prefix, _)) {
      reader.set(ARCHIVE, new ArchiveLocation.Bucket(name, prefix, reader.find(ARCHIVE_ENDPOINT)));
    } else {
      reader.reject(
          " applies only to an archive in a bucket; pass --archive s3://bucket", ARCHIVE_ENDPOINT);
    }
    if (!(reader.get(ARCHIVE) instanceof ArchiveLocation.Directory)) {
      reader.reject(" applies only to an archive in a directory", ARCHIVE_MAX);
    }
    reader.setDefault(ARCHIVE_MAX, 0L);
    reader.setDefault(PREVIOUS_ARCHIVE, "");
    if (reader.isSet(RESTORE_SOURCES_ENDPOINT)) {
      URI endpoint = reader.get(RESTORE_SOURCES_ENDPOINT);
      Map<String, RestoreSource> sources = new TreeMap<>(reader.get(RESTORE_SOURCES));
      sources.replaceAll((_, source) -> source.orAt(endpoint));
      reader.set(RESTORE_SOURCES, sources);
    }
  }

  /// Parses a directory, or a bucket without its endpoint.
  static ArchiveLocation location(SettingValue location) throws CommandException {
    String text = location.value();
    if (text.startsWith("file:")) {
      Path path = location.part(text.substring("file:".length())).path();
      return new ArchiveLocation.Directory(path.toAbsolutePath());
    }
    if (!text.startsWith("s3:")) {
      throw location.error(
          ": '"
              + text
              + "' is neither a directory (file:/path/to/directory) nor a bucket (s3://bucket/prefix)");
    }
    Matcher bucket = BUCKET.matcher(text);
    if (!bucket.matches()) {
      throw location.invalid("a valid bucket URL (s3://bucket/prefix)");
    }
    return new ArchiveLocation.Bucket(bucket.group(1), bucket.group(2).replaceFirst("/", ""), null);
  }

  private static Duration interval(SettingValue value) throws CommandException {
    String seconds = value.matching("[1-9][0-9]?|[12][0-9][0-9]|300", "a number from 1 to 300");
    return Duration.ofSeconds(Integer.parseInt(seconds));
  }

  private static boolean rejectsWrites(SettingValue policy) throws CommandException {
    return policy.oneOf("leave-gap", "reject-writes").equals("reject-writes");
  }

  private static Map<String, RestoreSource> sources(SettingValue list) throws CommandException {
    Map<String, RestoreSource> sources = new TreeMap<>();
    for (SettingValue entry : list.entries()) {
      Matcher parts = SOURCE.matcher(entry.value());
      if (!parts.matches()) {
        String shown = entry.value().replaceFirst("\\?.*", "");
        throw list.error(
            ": '" + shown + "' is neither NAME=s3://bucket/prefix nor NAME=file:/path");
      }
      if (sources.put(parts.group(1), RestoreSource.parse(list.part(parts.group(2)))) != null) {
        throw list.error(": '" + parts.group(1) + "' is listed twice; remove one entry");
      }
    }
    return sources;
  }
}
