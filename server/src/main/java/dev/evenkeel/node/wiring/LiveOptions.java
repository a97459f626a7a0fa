package dev.evenkeel.node.wiring;

import static dev.evenkeel.config.SettingKeys.ALARM_WEBHOOK;
import static dev.evenkeel.config.SettingKeys.ALERTMANAGER;
import static dev.evenkeel.config.SettingKeys.ARCHIVE;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_COMPARED;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_FULL;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_INTERVAL;
import static dev.evenkeel.config.SettingKeys.AVAILABILITY_DAYS;
import static dev.evenkeel.config.SettingKeys.AVAILABILITY_TARGET;
import static dev.evenkeel.config.SettingKeys.BUCKETS;
import static dev.evenkeel.config.SettingKeys.FUNCTIONS;
import static dev.evenkeel.config.SettingKeys.FUNCTION_TIMEOUT;
import static dev.evenkeel.config.SettingKeys.KINESIS_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.KINESIS_STREAMS;
import static dev.evenkeel.config.SettingKeys.LATENCY_TARGET;
import static dev.evenkeel.config.SettingKeys.LEADER_ZONES;
import static dev.evenkeel.config.SettingKeys.LOAD_BALANCER;
import static dev.evenkeel.config.SettingKeys.METRICS_TABLES_MAX;
import static dev.evenkeel.config.SettingKeys.NO_CANARY;
import static dev.evenkeel.config.SettingKeys.NO_MITIGATION;
import static dev.evenkeel.config.SettingKeys.OTLP_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.OTLP_TRACES;
import static dev.evenkeel.config.SettingKeys.PARTITIONS;
import static dev.evenkeel.config.SettingKeys.PARTITION_MAX;
import static dev.evenkeel.config.SettingKeys.REBUILD_AFTER;
import static dev.evenkeel.config.SettingKeys.RESTORE_SOURCES;
import static dev.evenkeel.config.SettingKeys.SCRUB_INTERVAL;
import static dev.evenkeel.config.SettingKeys.SHARD_LIFETIME;
import static dev.evenkeel.config.SettingKeys.SHORT_RETENTION;
import static dev.evenkeel.config.SettingKeys.SLOW_REQUEST;
import static dev.evenkeel.config.SettingKeys.SQS_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.SQS_QUEUES;
import static dev.evenkeel.config.SettingKeys.TABLES_MAX;
import static dev.evenkeel.config.SettingKeys.TTL_DELAY;
import static dev.evenkeel.config.SettingKeys.ZONE_ROUND_TRIP;

import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.service.stream.ShardRollover;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The options that follow the cluster settings. Components call a supplier at each use.
///
/// To add a cluster setting, call [LiveSettings#follow] here, pass the result to its consumers, and
/// list it in `docs/reference/configuration.md`.
public record LiveOptions(
    Supplier<Integer> tablesMax,
    Supplier<Integer> partitions,
    Supplier<Long> partitionBytesMax,
    Supplier<Duration> shardLifetime,
    Supplier<Duration> ttlDelay,
    Supplier<ScrubOptions> scrub,
    Supplier<ArchiveOptions> archive,
    Supplier<MonitoringOptions> monitoring,
    Supplier<Duration> slowRequest) {
  /// @param isForDevelopment whether this is a single process without access keys
  static LiveOptions of(Database.Options own, BooleanSupplier isForDevelopment) {
    // Local tools such as serverless-offline list the shards only once.
    Supplier<Duration> shardLifetime =
        () ->
            Objects.requireNonNullElse(
                own.shardLifetime(),
                isForDevelopment.getAsBoolean() ? Duration.ZERO : ShardRollover.LIFETIME);
    LiveSettings settings = own.settings();
    Supplier<Duration> scrubInterval = settings.follow(SCRUB_INTERVAL, own.scrub().interval());
    Supplier<Duration> slowRequest = settings.follow(SLOW_REQUEST, own.monitoring().slowRequest());
    return new LiveOptions(
        settings.follow(TABLES_MAX, own.tablesMax()),
        settings.follow(PARTITIONS, own.partitions()),
        settings.follow(PARTITION_MAX, own.partitionBytesMax()),
        settings.followChanging(SHARD_LIFETIME, shardLifetime),
        settings.follow(TTL_DELAY, own.ttlDelay()),
        () -> own.scrub().withInterval(scrubInterval.get()),
        archive(
            settings,
            own.archive() == null ? ArchiveOptions.DEFAULT : own.archive().log(),
            own.retention()),
        monitoring(settings, own.monitoring(), slowRequest),
        slowRequest);
  }

  /// Returns the options of a storage node, which is opened before the [Database].
  public static StorageOptions storage(LiveSettings settings, StorageOptions own) {
    return own.withLeaderZones(settings.follow(LEADER_ZONES, own.leaderZones().get()))
        .withRebuildAfter(settings.follow(REBUILD_AFTER, own.rebuildAfter().get()));
  }

  /// Returns the receivers of alarms, which a process needs before it has opened the [Database].
  public static Supplier<AlarmReceivers> receivers(
      LiveSettings settings,
      @Nullable URI ownWebhook,
      List<URI> ownAlertmanagers,
      Function<URI, AlarmReceiver> webhookAt,
      Function<URI, AlarmReceiver> alertmanagerAt) {
    Supplier<Optional<URI>> webhook = settings.followOptional(ALARM_WEBHOOK, ownWebhook);
    Supplier<List<URI>> alertmanagers = settings.follow(ALERTMANAGER, ownAlertmanagers);
    return () ->
        new AlarmReceivers(
            webhook.get().map(webhookAt).orElse(null),
            alertmanagers.get().stream().map(alertmanagerAt).toList());
  }

  private static Supplier<ArchiveOptions> archive(
      LiveSettings settings, ArchiveOptions own, RetentionLimits limits) {
    Supplier<Duration> interval = settings.follow(ARCHIVE_INTERVAL, own.timing().archiveInterval());
    Supplier<Duration> compared = settings.follow(ARCHIVE_COMPARED, own.timing().verifyInterval());
    return () -> own.withIntervals(interval.get(), limits.period(compared.get()));
  }

  private static Supplier<MonitoringOptions> monitoring(
      LiveSettings settings, MonitoringOptions own, Supplier<Duration> slowRequest) {
    Supplier<Double> target = settings.follow(AVAILABILITY_TARGET, own.rules().target());
    Supplier<Duration> latency = settings.follow(LATENCY_TARGET, own.rules().latencyTarget());
    Supplier<Duration> retention = settings.follow(AVAILABILITY_DAYS, own.retention());
    Supplier<Boolean> noMitigation = settings.follow(NO_MITIGATION, !own.mitigates());
    return () ->
        new MonitoringOptions(
            new BudgetRules(target.get(), latency.get()),
            retention.get(),
            own.tableLabelsMax(),
            !noMitigation.get(),
            own.receivers(),
            slowRequest.get(),
            own.logThreshold());
  }

  /// Compares the local settings that must agree. The cluster does not store them: they grant
  /// access to other systems, or a node needs them before it can read the stored values.
  public static void compareLocal(LiveSettings settings, Settings own, NodeEncryption encryption) {
    MonitoringSettings monitoring = own.monitoring();
    settings.compare(
        "encryption-keys",
        () ->
            encryption.current().all().stream()
                .map(EncryptionKey::id)
                .sorted()
                .collect(Collectors.joining(",")),
        SettingKeys.ENCRYPTION_KEYS,
        SettingKeys.ENCRYPTION_KEYS_COMMAND);
    settings.compare(ARCHIVE, own.archive());
    settings.compare(ARCHIVE_FULL, own.archiveLimits().rejectsWrites());
    settings.compare(BUCKETS, own.buckets().allowed());
    settings.compare(RESTORE_SOURCES, own.protection().sources());
    settings.compare(FUNCTIONS, own.functions().urls());
    settings.compare(FUNCTION_TIMEOUT, own.functions().timeout());
    settings.compare(KINESIS_STREAMS, own.functions().kinesis().names());
    settings.compare(KINESIS_ENDPOINT, own.functions().kinesis().endpoint());
    settings.compare(SQS_ENDPOINT, own.functions().queues().endpoint());
    settings.compare(SQS_QUEUES, own.functions().queues().names());
    settings.compare(ZONE_ROUND_TRIP, own.sites().roundTrip());
    settings.compare(SHORT_RETENTION, own.testing().hasShortRetention());
    settings.compare(METRICS_TABLES_MAX, monitoring.tableLabelsMax());
    // A canary that stopped without its process would raise the alarm CanarySilent.
    settings.compare(NO_CANARY, !monitoring.runsCanary());
    settings.compare(LOAD_BALANCER, monitoring.loadBalancers());
    settings.compare(OTLP_ENDPOINT, monitoring.otlpEndpoint());
    settings.compare(OTLP_TRACES, monitoring.tracedShare());
  }
}
