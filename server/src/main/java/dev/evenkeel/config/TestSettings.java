package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.toggle;
import static dev.evenkeel.config.SettingKey.value;

import dev.evenkeel.data.model.GlobalDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The settings for a server that tests use.
public final class TestSettings {
  /// Begins the name of each region with short retention. Data directories and nodes reject another
  /// region's name, so the setting cannot reach a cluster that was not named for it.
  public static final String DISPOSABLE = "disposable-";

  static final SettingTopic TOPIC = new SettingTopic("Tests");

  public static final SettingKey<List<Path>> INIT =
      TOPIC.add(
          list("init", "PATH,...", TestSettings::paths),
          "Create the tables, items and triggers in these files or directories: templates, cdk.out, serverless.yml, CreateTable requests and item files. Existing tables are left alone.");

  public static final SettingKey<Map<String, String>> INIT_VALUES =
      TOPIC.add(
          list("init-values", "NAME=VALUE,...", TestSettings::values),
          "Values for the parameters and variables in the files of --init.");

  public static final SettingKey<Boolean> TEST_CONTROLS =
      TOPIC.add(
          toggle("test-controls"),
          "Allow 'evenkeel fault', and 'evenkeel reset', which deletes all data (default: on with --in-memory).");

  public static final SettingKey<Boolean> LIKE_AWS =
      TOPIC.add(
          toggle("like-aws"),
          "Imitate AWS's timing and limits, for tests: slow table changes, quotas, enforced capacity, lagging indexes, late TTL and short-lived shards.");

  public static final SettingKey<Integer> ISOLATED_DATABASES =
      TOPIC.add(
          value("isolated-databases", "N", "0", value -> value.integer(256)),
          "Give each access key and region its own database, and keep the N most recently used. Requires --in-memory.");

  public static final SettingKey<List<String>> REGIONS =
      TOPIC.add(
          list("regions", "NAME,...", TestSettings::regions),
          "Run these regions in one process, paired for global tables. They get consecutive ports.");

  public static final SettingKey<Boolean> ALLOW_ANONYMOUS =
      TOPIC.add(
          toggle("allow-anonymous"),
          "Accept any credentials while there are no access keys, even on a non-loopback address or after the last key is gone. Use it only for local tests.");

  public static final SettingKey<Integer> ROOT_STATUS =
      TOPIC.add(
          value(
              "root-status",
              "N",
              "200",
              value -> Integer.valueOf(value.matching("[24]00", "200 or 400"))),
          "HTTP status of GET /. Health checks for DynamoDB Local expect 400 (default: {default}).");

  public static final SettingKey<Boolean> SHORT_RETENTION =
      TOPIC.add(
          toggle("short-retention").compared(),
          "Delete stream records, recovery history and final backups after minutes, to test Evenkeel itself. Requires a --region that begins with '"
              + DISPOSABLE
              + "'.");

  private TestSettings() {}

  static void resolve(SettingsReader reader, @Nullable MemberSettings member)
      throws CommandException {
    if (member != null) {
      reader.reject(
          NodeSettings.SINGLE_PROCESS_ONLY,
          REGIONS,
          ALLOW_ANONYMOUS,
          INIT,
          TEST_CONTROLS,
          LIKE_AWS);
    }
    List<String> regions = reader.get(REGIONS);
    if (!regions.isEmpty()) {
      reader.reject(
          " cannot be used with --regions", ServerSettings.REGION, SecuritySettings.AUDIT_LOG);
      reader.set(ServerSettings.REGION, regions.getFirst());
      if (reader.get(ServerSettings.PORT) + regions.size() - 1 > MemberSettings.PORT_MAX) {
        throw reader.error(
            ServerSettings.PORT, ": --regions needs " + regions.size() + " consecutive ports");
      }
    }
    for (String region : regions.isEmpty() ? List.of(reader.get(ServerSettings.REGION)) : regions) {
      if (reader.get(SHORT_RETENTION) && !region.startsWith(DISPOSABLE)) {
        throw reader.error(
            SHORT_RETENTION,
            " deletes data early and cannot be used in region '"
                + region
                + "'; start a new cluster with a --region that begins with '"
                + DISPOSABLE
                + "'");
      }
    }
    boolean inMemory = reader.get(ServerSettings.IN_MEMORY);
    reader.setDefault(INIT, List.of());
    reader.setDefault(TEST_CONTROLS, inMemory);
    if (reader.get(ISOLATED_DATABASES) > 0) {
      if (!inMemory || !reader.get(TEST_CONTROLS)) {
        throw reader.error(ISOLATED_DATABASES, " requires --in-memory with its test controls");
      }
      reader.reject(" cannot be used with --isolated-databases", REGIONS);
    }
  }

  private static List<String> regions(SettingValue list) throws CommandException {
    List<String> names = list.value().isBlank() ? List.of() : list.all(ServerSettings::region);
    if (names.size() == 1
        || names.size() > GlobalDefinition.REPLICAS_MAX
        || Set.copyOf(names).size() < names.size()) {
      throw list.error(
          ": must list from 2 to " + GlobalDefinition.REPLICAS_MAX + " different regions");
    }
    return names;
  }

  private static List<Path> paths(SettingValue list) throws CommandException {
    return Files.exists(list.path()) ? List.of(list.path()) : list.all(SettingValue::path);
  }

  /// A value may contain commas.
  private static Map<String, String> values(SettingValue list) throws CommandException {
    Map<String, String> values = new TreeMap<>();
    for (String entry : list.value().split(",(?=[^,=]+=)", -1)) {
      String[] parts = entry.split("=", 2);
      if (parts.length == 2) {
        values.put(parts[0].strip(), parts[1].strip());
      } else if (!entry.isBlank()) {
        throw list.error(": expected NAME=VALUE");
      }
    }
    return values;
  }
}
