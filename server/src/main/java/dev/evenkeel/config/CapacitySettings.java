package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.value;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partitioning;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The settings for tables, their partitions and their throughput.
public final class CapacitySettings {
  /// Enough partitions for the initial throughput of an on-demand table.
  private static final int PARTITIONS_ON_DEMAND = 4;

  /// A test that lists a new stream's shards once can read its records in this time, and a consumer
  /// that keeps running meets a rollover.
  private static final Duration LIKE_AWS_SHARD_LIFETIME = Duration.ofSeconds(10);

  /// Outlasts a test.
  private static final Duration LIKE_AWS_TTL_DELAY = Duration.ofMinutes(15);

  static final SettingTopic TOPIC = new SettingTopic("Tables and capacity");

  public static final SettingKey<CapacityMode> CAPACITY =
      TOPIC.add(
          optional("capacity", "MODE", CapacitySettings::mode).compared(),
          "enforce: throttle requests that exceed a table's throughput. count: only measure consumed capacity (default: enforce in new multi-node clusters, otherwise count).");

  public static final SettingKey<Integer> PARTITIONS =
      TOPIC.add(
          value("partitions", "N", "1", CapacitySettings::partitions).storedByCluster(),
          "Initial number of partitions of a table or global secondary index (default: {default}, or 4 in a multi-node cluster or with --capacity enforce).");

  public static final SettingKey<Long> PARTITION_MAX =
      TOPIC.add(
          value("partition-max", "SIZE", "10GB", CapacitySettings::partitionBytes)
              .storedByCluster(),
          "Split partitions that grow beyond this size; 0 for no limit (default: {default}).");

  public static final SettingKey<Integer> TABLES_MAX =
      TOPIC.add(
          value(
                  "tables-max",
                  "N",
                  Integer.toString(Limits.TABLES_MAX),
                  value -> value.integer(1_000_000))
              .storedByCluster(),
          "Maximum number of tables (default: {default}).");

  /// The limit is well below the request timeout of clients.
  public static final SettingKey<Duration> INDEX_WAIT =
      TOPIC.add(
          value("index-wait", "MS", "100", value -> Duration.ofMillis(value.integer(5_000))),
          "Maximum time that a read of a global secondary index waits for earlier writes; 0 disables waiting (default: {default}, or 0 in a multi-node cluster).");

  /// Has no value while its default depends on the access keys, which can change at any time.
  public static final SettingKey<Duration> SHARD_LIFETIME =
      TOPIC.add(
          value("shard-lifetime", "DURATION", "4h", value -> value.durationUpTo(1))
              .storedByCluster(),
          "Time after its first use at which a stream's shard is closed and gets a child; 0 for never (default: {default}, or 0 in a single process without access keys).");

  public static final SettingKey<Duration> TTL_DELAY =
      TOPIC.add(
          value("ttl-delay", "DURATION", "0", value -> value.durationUpTo(35)).storedByCluster(),
          "Time for which an expired item stays before Time to Live deletes it (default: {default}).");

  private CapacitySettings() {}

  static void resolve(SettingsReader reader, @Nullable MemberSettings member)
      throws CommandException {
    boolean isLikeAws = reader.get(TestSettings.LIKE_AWS);
    reader.setDefault(CAPACITY, isLikeAws ? CapacityMode.ENFORCE : CapacityMode.AS_FOUNDED);
    reader.setDefault(SHARD_LIFETIME, isLikeAws ? LIKE_AWS_SHARD_LIFETIME : null);
    if (isLikeAws) {
      if (reader.get(CAPACITY) != CapacityMode.ENFORCE) {
        throw reader.error(CAPACITY, " must be 'enforce' with --like-aws");
      }
      reader.reject(" cannot be used with --like-aws", INDEX_WAIT);
      reader.setDefault(TTL_DELAY, LIKE_AWS_TTL_DELAY);
    }
    boolean isMultiNode = member != null && member.isMultiNode();
    if (isMultiNode) {
      // Waiting is possible only in a single-process cluster, where all commits are known locally.
      reader.setDefault(INDEX_WAIT, Duration.ZERO);
      if (!reader.get(INDEX_WAIT).isZero()) {
        throw reader.error(
            INDEX_WAIT,
            " applies only to a single-process cluster; it must be 0 in a multi-node cluster");
      }
    }
    // A single process gains nothing from several partitions, unless their limits are enforced.
    if (isMultiNode || reader.get(CAPACITY) == CapacityMode.ENFORCE) {
      reader.setDefault(PARTITIONS, PARTITIONS_ON_DEMAND);
    }
  }

  private static CapacityMode mode(SettingValue value) throws CommandException {
    return CapacityMode.valueOf(value.oneOf("enforce", "count").toUpperCase(Locale.ROOT));
  }

  private static int partitions(SettingValue value) throws CommandException {
    int count = value.integer(Partitioning.COUNT_MAX);
    if (count == 0) {
      throw value.error(": must be at least 1");
    }
    return count;
  }

  private static long partitionBytes(SettingValue value) throws CommandException {
    return value.bytes() == 0 ? 0 : value.bytesAtLeast(1 << 20, "1 MB, or 0 for no limit");
  }
}
