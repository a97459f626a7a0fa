package dev.evenkeel.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The settings for a server that tests use.
///
/// @param init the files and directories of the initial tables
/// @param initValues the values of their parameters and variables
/// @param hasControls whether clients may request faults and resets
/// @param rootStatus the HTTP status of `GET /`
/// @param hasShortRetention whether history is deleted after minutes instead of days
/// @param isLikeAws whether the server imitates AWS's timing and limits
/// @param isolatedDatabases the limit for the databases of access keys; 0 if all keys share one
public record TestSettings(
    List<Path> init,
    Map<String, String> initValues,
    boolean hasControls,
    int rootStatus,
    boolean hasShortRetention,
    boolean isLikeAws,
    int isolatedDatabases) {
  /// Begins the name of each region with short retention. Data directories and nodes reject another
  /// region's name, so the setting cannot reach a cluster that was not named for it.
  public static final String DISPOSABLE = "disposable-";

  /// The default with `--like-aws`. A test that lists a new stream's shards once can read its
  /// records in this time, and a consumer that keeps running meets a rollover.
  static final Duration LIKE_AWS_SHARD_LIFETIME = Duration.ofSeconds(10);

  /// The default with `--like-aws`, which outlasts a test.
  static final Duration LIKE_AWS_TTL_DELAY = Duration.ofMinutes(15);

  static final SettingKey<List<Path>> INIT =
      new SettingKey<>(
          SettingKey.Kind.LIST,
          "init",
          "PATH,...",
          "",
          TestSettings::paths,
          "Create the tables, items and triggers in these files or directories: templates, cdk.out, serverless.yml, CreateTable requests and item files. Existing tables are left alone.");

  static final SettingKey<Map<String, String>> INIT_VALUES =
      new SettingKey<>(
          SettingKey.Kind.LIST,
          "init-values",
          "NAME=VALUE,...",
          "",
          TestSettings::values,
          "Values for the parameters and variables in the files of --init.");

  private static final int ISOLATED_DATABASES_MAX = 256;

  static final SettingKey<Integer> ISOLATED_DATABASES =
      new SettingKey<>(
          SettingKey.Kind.VALUE,
          "isolated-databases",
          "N",
          "0",
          value -> value.integer(ISOLATED_DATABASES_MAX),
          "Give each access key and region its own database, up to N of them. Requires --in-memory.");

  private static List<Path> paths(SettingValue list) throws CommandException {
    if (Files.exists(list.path())) {
      return List.of(list.path());
    }
    List<Path> paths = new ArrayList<>();
    for (String path : list.value().split(",", -1)) {
      paths.add(new SettingValue(list.source(), path.strip()).path());
    }
    return paths;
  }

  /// A value may contain commas.
  private static Map<String, String> values(SettingValue list) throws CommandException {
    Map<String, String> values = new TreeMap<>();
    for (String entry : list.value().split(",(?=[^,=]+=)", -1)) {
      String[] parts = entry.split("=", 2);
      if (parts.length == 2) {
        values.put(parts[0].strip(), parts[1].strip());
      } else if (!entry.isBlank()) {
        throw CommandException.usage(list.source() + ": expected NAME=VALUE");
      }
    }
    return values;
  }

  TestSettings withoutInit() {
    return new TestSettings(
        List.of(),
        initValues,
        hasControls,
        rootStatus,
        hasShortRetention,
        isLikeAws,
        isolatedDatabases);
  }
}
