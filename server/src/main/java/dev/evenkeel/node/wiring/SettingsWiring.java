package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.message.SettingsMessage;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.settings.SettingOperations;
import dev.evenkeel.control.settings.SettingsSurvey;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.service.stream.ShardRollover;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Starts following the stored settings, and responding to the surveys of other processes. It also
/// makes the options of components follow those settings.
public final class SettingsWiring {
  private SettingsWiring() {}

  /// Returns the options of a storage node, which is opened before the [Database].
  public static StorageOptions storage(LiveSettings live, StorageOptions own) {
    return own.withLeaderZones(live.follow(NodeSettings.LEADER_ZONES))
        .withRebuildAfter(live.follow(RepairSettings.REBUILD_AFTER));
  }

  static Supplier<ScrubOptions> scrub(Database.Options own) {
    return () -> own.scrub().withInterval(own.settings().get(RepairSettings.SCRUB_INTERVAL));
  }

  static Supplier<ArchiveOptions> archive(
      LiveSettings live, ArchiveOptions own, RetentionLimits limits) {
    return () ->
        own.withIntervals(
            live.get(BackupSettings.ARCHIVE_INTERVAL),
            limits.period(live.get(BackupSettings.ARCHIVE_COMPARED)));
  }

  /// @param isForDevelopment whether this is a single process without access keys
  static Supplier<Duration> shardLifetime(LiveSettings live, BooleanSupplier isForDevelopment) {
    // Local tools such as serverless-offline list the shards only once.
    return live.follow(
        CapacitySettings.SHARD_LIFETIME,
        () -> isForDevelopment.getAsBoolean() ? Duration.ZERO : ShardRollover.LIFETIME);
  }

  static SettingOperations start(
      Environment environment,
      RegionView region,
      StartupState state,
      Database.Options options,
      TaskRunner runner) {
    LiveSettings local = options.settings();
    local.compare(
        "capacity", () -> state.enforces() ? "enforce" : "count", CapacitySettings.CAPACITY);
    local.compare(
        "active-encryption-key",
        options.encryption()::writingKey,
        EncryptionSettings.ENCRYPTION_KEYS,
        EncryptionSettings.ENCRYPTION_KEYS_COMMAND);
    runner.start(state.settings().task());
    SettingsSurvey survey = new SettingsSurvey(region, local, environment);
    region.localNodes().first().dispatcher().register(SettingsMessage.class, survey);
    return new SettingOperations(local, state.settings(), survey, region.zones(), state.version());
  }
}
