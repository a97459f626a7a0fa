package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds the settings that the source has and the target lacks.
final class UncopiedSettings {
  /// @param sign is found in the response if a table has the setting
  private record Setting(String name, String operation, String sign) {}

  private static final List<Setting> ALL =
      List.of(
          new Setting(
              "point-in-time recovery",
              "DescribeContinuousBackups",
              "\"PointInTimeRecoveryStatus\":\"ENABLED\""),
          new Setting("the resource policy", "GetResourcePolicy", "\"Policy\":"),
          new Setting(
              "streaming to Kinesis",
              "DescribeKinesisStreamingDestination",
              "\"DestinationStatus\":\"ACTIVE\""),
          new Setting(
              "Contributor Insights",
              "DescribeContributorInsights",
              "\"ContributorInsightsStatus\":\"ENABLED\""),
          new Setting("the KMS key", "DescribeTable", "\"SSEType\":\"KMS\""),
          new Setting("replicas", "DescribeTable", "\"Replicas\":[{"));

  private UncopiedSettings() {}

  /// Returns lines for the user.
  static List<String> describe(Migration migration) throws IOException, InterruptedException {
    List<String> missing = new ArrayList<>();
    List<String> unknown = new ArrayList<>(List.of("triggers", "auto scaling"));
    for (Setting setting : ALL) {
      try {
        if (has(migration.source(), setting) && !has(migration.target(), setting)) {
          missing.add(setting.name);
        }
      } catch (ClientException _) {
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
