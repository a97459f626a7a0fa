package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compares the settings of the source and the target. It copies point-in-time recovery, and stops
/// where a missing setting would expose items or lose their changes.
public final class UncopiedSettings {
  /// The settings that a migration leaves out only on request.
  public enum Essential {
    PITR,
    POLICY,
    KINESIS
  }

  /// @param sign is found in the response if a table has the setting
  private record Setting(
      String name, String operation, String sign, @Nullable Essential essential) {}

  private static final Setting RECOVERY =
      new Setting(
          "point-in-time recovery",
          "DescribeContinuousBackups",
          "\"PointInTimeRecoveryStatus\":\"ENABLED\"",
          Essential.PITR);

  private static final List<Setting> ALL =
      List.of(
          RECOVERY,
          new Setting("the resource policy", "GetResourcePolicy", "\"Policy\":", Essential.POLICY),
          new Setting(
              "streaming to Kinesis",
              "DescribeKinesisStreamingDestination",
              "\"DestinationStatus\":\"ACTIVE\"",
              Essential.KINESIS),
          new Setting(
              "Contributor Insights",
              "DescribeContributorInsights",
              "\"ContributorInsightsStatus\":\"ENABLED\"",
              null),
          new Setting("the KMS key", "DescribeTable", "\"SSEType\":\"KMS\"", null),
          new Setting("replicas", "DescribeTable", "\"Replicas\":[{", null));

  private static final int ENABLING_ATTEMPTS_MAX = 60;
  private static final Duration ENABLING_PAUSE = Duration.ofSeconds(1);

  private UncopiedSettings() {}

  /// Returns lines for the user.
  ///
  /// @param isCutover whether the application is about to use the target. Until then, a Kinesis
  ///   destination would receive the copied items as changes.
  /// @throws MigrationException if an essential setting is or may be missing
  static List<String> settle(Migration migration, boolean isCutover)
      throws IOException, InterruptedException {
    List<String> missing = new ArrayList<>();
    List<String> unknown = new ArrayList<>(List.of("triggers", "auto scaling"));
    for (Setting setting : ALL) {
      boolean isRequired =
          setting.essential != null
              && !migration.leftOut().contains(setting.essential)
              && (isCutover || setting.essential != Essential.KINESIS);
      try {
        if (!has(migration.source(), setting) || has(migration.target(), setting)) {
          continue;
        }
        if (!isRequired) {
          missing.add(setting.name);
        } else if (setting.equals(RECOVERY)) {
          copyRecovery(migration);
        } else {
          throw stop(
              setting,
              "cannot copy "
                  + setting.name
                  + " of the source; set it up for "
                  + migration.target());
        }
      } catch (ClientException e) {
        if (isRequired) {
          throw stop(
              setting,
              "cannot check or copy " + setting.name + " (" + e.reason() + "); correct that");
        }
        unknown.add(setting.name);
      }
    }
    Set<String> tags = RemoteTable.ownTags(migration.source().tags()).keySet();
    tags.removeAll(migration.target().tags().keySet());
    tags.forEach(tag -> missing.add("the tag '" + tag + "'"));
    String unchecked = "left out, if the source has them: " + String.join(", ", unknown);
    return missing.isEmpty()
        ? List.of(unchecked)
        : List.of("left out: " + String.join(", ", missing), unchecked);
  }

  private static MigrationException stop(Setting setting, String problem) {
    return new MigrationException(
        problem
            + ", or pass --leave-out "
            + String.valueOf(setting.essential).toLowerCase(Locale.ROOT));
  }

  private static void copyRecovery(Migration migration)
      throws ClientException, InterruptedException {
    RemoteTable source = migration.source();
    Map<String, AttributeValue> backups =
        Responses.members(
            source
                .endpoint()
                .callBriefly(RECOVERY.operation, object("TableName", source.name()))
                .get("ContinuousBackupsDescription"));
    Map<String, AttributeValue> wanted =
        new HashMap<>(Responses.members(backups.get("PointInTimeRecoveryDescription")));
    wanted.keySet().retainAll(Set.of("RecoveryPeriodInDays"));
    wanted.put("PointInTimeRecoveryEnabled", new AttributeValue.Bool(true));
    RemoteTable target = migration.target();
    AttributeValue request =
        object("TableName", target.name(), "PointInTimeRecoverySpecification", M.of(wanted));
    for (int attempt = 1; ; attempt++) {
      try {
        target.endpoint().callBriefly("UpdateContinuousBackups", request);
        migration.reporter().print("enabled point-in-time recovery for " + target);
        return;
      } catch (ClientException e) {
        // AWS rejects the request for some seconds after it has created a table.
        if (!e.reason().contains("being enabled") || attempt == ENABLING_ATTEMPTS_MAX) {
          throw e;
        }
        Thread.sleep(ENABLING_PAUSE);
      }
    }
  }

  private static boolean has(RemoteTable table, Setting setting)
      throws ClientException, IOException, InterruptedException {
    AttributeValue request =
        setting.operation.equals("GetResourcePolicy")
            ? object("ResourceArn", table.describe().arn())
            : object("TableName", table.name());
    try {
      return JsonText.text(M.of(table.endpoint().callBriefly(setting.operation, request)))
          .contains(setting.sign);
    } catch (ClientException e) {
      if (e.code().matches("(PolicyNotFound|UnknownOperation)Exception")) {
        return false;
      }
      throw e;
    }
  }
}
