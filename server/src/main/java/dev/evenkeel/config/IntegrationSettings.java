package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.value;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The buckets, functions and services that clients may make the server contact.
public final class IntegrationSettings {
  private static final Pattern BUCKET =
      Pattern.compile("([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:=(file:.+))?");

  private static final Pattern FUNCTION = Pattern.compile("([\\w-]{1,64}(?::[\\w-]{1,128})?)=(.*)");

  /// Lambda's limit.
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(15);

  static final SettingTopic TOPIC = new SettingTopic("Exports, imports and triggers");

  public static final SettingKey<Map<String, ArchiveLocation>> BUCKETS =
      TOPIC.add(
          list("buckets", "NAME[=file:PATH],...", IntegrationSettings::buckets).compared(),
          "Buckets that exports and imports may use (default: any name, as a directory under buckets/ in the data directory; none in a multi-node cluster).");

  public static final SettingKey<URI> BUCKETS_ENDPOINT =
      TOPIC.add(
          optional("buckets-endpoint", "URL", SettingValue::storeUrl),
          "Endpoint of the S3-compatible server that has those buckets (default: AWS S3).");

  public static final SettingKey<Map<String, URI>> FUNCTIONS =
      TOPIC.add(
          list("functions", "NAME=URL,...", IntegrationSettings::functions).compared(),
          "Functions that triggers may call: webhooks, or Lambda Invoke URLs that end in /invocations.");

  public static final SettingKey<Duration> FUNCTION_TIMEOUT =
      TOPIC.add(
          value("function-timeout", "DURATION", "60s", IntegrationSettings::timeout).compared(),
          "Time after which a call to a function counts as failed (default: {default}).");

  public static final SettingKey<Integer> FUNCTION_CONCURRENCY =
      TOPIC.add(
          value("function-concurrency", "N", "64", IntegrationSettings::concurrency),
          "Maximum concurrent calls from this process to each function (default: {default}).");

  public static final SettingKey<Set<String>> KINESIS_STREAMS =
      TOPIC.add(
          list("kinesis-streams", "NAME,...", IntegrationSettings::names).compared(),
          "Kinesis data streams that tables may send their changes to.");

  public static final SettingKey<URI> KINESIS_ENDPOINT =
      TOPIC.add(
          optional("kinesis-endpoint", "URL", IntegrationSettings::service).compared(),
          "Endpoint of the Kinesis-compatible service that has those streams.");

  public static final SettingKey<String> KINESIS_PROFILE =
      TOPIC.add(
          optional("kinesis-profile", "NAME", SettingValue::value),
          "AWS profile for that endpoint (default: the process's AWS credentials).");

  public static final SettingKey<Set<String>> SQS_QUEUES =
      TOPIC.add(
          list("sqs-queues", "NAME,...", IntegrationSettings::names).compared(),
          "SQS queues that triggers may report discarded batches to.");

  public static final SettingKey<URI> SQS_ENDPOINT =
      TOPIC.add(
          optional("sqs-endpoint", "URL", IntegrationSettings::service).compared(),
          "Endpoint of the SQS-compatible service that has those queues.");

  public static final SettingKey<String> SQS_PROFILE =
      TOPIC.add(
          optional("sqs-profile", "NAME", SettingValue::value),
          "AWS profile for that endpoint (default: the process's AWS credentials).");

  private IntegrationSettings() {}

  static BucketSettings resolve(SettingsReader reader, @Nullable MemberSettings member)
      throws CommandException {
    if (!reader.get(KINESIS_STREAMS).isEmpty() && !reader.isSet(KINESIS_ENDPOINT)) {
      throw reader.error(KINESIS_STREAMS, " requires an endpoint; pass --kinesis-endpoint");
    }
    if (!reader.get(SQS_QUEUES).isEmpty() && !reader.isSet(SQS_ENDPOINT)) {
      throw reader.error(SQS_QUEUES, " requires an endpoint; pass --sqs-endpoint");
    }
    if (reader.isSet(BUCKETS)) {
      return new BucketSettings(listedBuckets(reader), null);
    }
    reader.reject(" needs --buckets", BUCKETS_ENDPOINT);
    Path directory =
        reader.get(ServerSettings.DATA_DIR).toAbsolutePath().resolve(BucketSettings.DIRECTORY);
    Map<String, ArchiveLocation> any = Map.of("", new ArchiveLocation.Directory(directory));
    boolean hasArchive = BucketSettings.exposing(any, reader.get(BackupSettings.ARCHIVE)) != null;
    return new BucketSettings(Map.of(), member != null || hasArchive ? null : directory);
  }

  private static Map<String, ArchiveLocation> listedBuckets(SettingsReader reader)
      throws CommandException {
    @Nullable URI endpoint = reader.find(BUCKETS_ENDPOINT);
    Map<String, ArchiveLocation> buckets = new TreeMap<>(reader.get(BUCKETS));
    buckets.replaceAll((name, location) ->
        location instanceof ArchiveLocation.Bucket
            ? new ArchiveLocation.Bucket(name, "", endpoint)
            : location);
    reader.set(BUCKETS, buckets);
    var data = new ArchiveLocation.Directory(reader.get(ServerSettings.DATA_DIR));
    for (ArchiveLocation secret : List.of(reader.get(BackupSettings.ARCHIVE), data)) {
      @Nullable String name = BucketSettings.exposing(buckets, secret);
      if (name != null) {
        throw reader.error(
            BUCKETS, ": " + name + " must be separate from the archive and the data directory");
      }
    }
    for (RestoreSource source : reader.get(BackupSettings.RESTORE_SOURCES).values()) {
      @Nullable String name = BucketSettings.exposing(buckets, source.location());
      if (name != null) {
        throw reader.error(BackupSettings.RESTORE_SOURCES, " must not be inside " + name);
      }
    }
    return buckets;
  }

  /// A bucket in S3 is returned without its endpoint.
  private static Map<String, ArchiveLocation> buckets(SettingValue list) throws CommandException {
    Map<String, ArchiveLocation> buckets = new TreeMap<>();
    for (SettingValue entry : list.entries()) {
      Matcher parts = BUCKET.matcher(entry.value());
      if (!parts.matches()) {
        throw list.error(": '" + entry.value() + "' is neither a bucket name nor NAME=file:/path");
      }
      buckets.put(
          parts.group(1),
          parts.group(2) == null
              ? new ArchiveLocation.Bucket(parts.group(1), "", null)
              : BackupSettings.location(list.part(parts.group(2))));
    }
    return buckets;
  }

  private static Map<String, URI> functions(SettingValue list) throws CommandException {
    Map<String, URI> urls = new TreeMap<>();
    for (SettingValue entry : list.entries()) {
      Matcher parts = FUNCTION.matcher(entry.value());
      if (!parts.matches()) {
        throw list.error(
            ": expected NAME=URL, where the name has up to 64 letters, digits, '-' and '_'");
      }
      if (urls.put(parts.group(1), list.part(parts.group(2)).url()) != null) {
        throw list.error(": function '" + parts.group(1) + "' is listed twice");
      }
    }
    return urls;
  }

  private static Duration timeout(SettingValue value) throws CommandException {
    Duration timeout = value.duration();
    if (timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw value.error(": expected a duration from 1s to 15m");
    }
    return timeout;
  }

  private static int concurrency(SettingValue value) throws CommandException {
    int calls = value.integer(1_000);
    if (calls == 0) {
      throw value.error(": expected at least 1");
    }
    return calls;
  }

  private static Set<String> names(SettingValue list) throws CommandException {
    String expected = "a name; expected letters, digits, '-', '_' and '.'";
    return new TreeSet<>(list.each(name -> name.matching("[\\w.-]{1,128}", expected)));
  }

  private static URI service(SettingValue value) throws CommandException {
    URI url = value.url();
    if (!url.getRawPath().matches("/?") || url.getRawQuery() != null || url.getUserInfo() != null) {
      throw value.error(": expected a URL with only a host and a port");
    }
    return url;
  }
}
