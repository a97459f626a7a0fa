package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import java.util.List;
import java.util.stream.Stream;

/// The statements that SAM generates for DynamoDB from policy templates and connectors.
///
/// Source: [Policy
/// templates](https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-policy-template-list.html)
final class SamPolicies {
  private static final String READS = "GetItem BatchGetItem Query Scan";
  private static final String WRITES = "PutItem UpdateItem BatchWriteItem";

  private SamPolicies() {}

  /// @param stream the parameter `StreamName`, or an empty string
  /// @throws SyntaxException if SAM has no such template
  static List<AttributeValue> ofTemplate(String name, String table, String stream)
      throws SyntaxException {
    return switch (name) {
      case "DynamoDBCrudPolicy" ->
          onItems(READS + " " + WRITES + " DeleteItem ConditionCheckItem DescribeTable", table);
      case "DynamoDBReadPolicy" -> onItems(READS + " DescribeTable", table);
      case "DynamoDBWritePolicy" -> onItems(WRITES, table);
      case "DynamoDBReconfigurePolicy" -> List.of(allow("UpdateTable", table));
      case "DynamoDBStreamReadPolicy" ->
          List.of(
              allow("DescribeStream GetRecords GetShardIterator", table + "/stream/" + stream),
              allow("ListStreams", table + "/stream/*"));
      case "DynamoDBBackupFullAccessPolicy" ->
          List.of(
              allow("CreateBackup DescribeContinuousBackups", table),
              allow("DeleteBackup DescribeBackup ListBackups", table + "/backup/*"));
      case "DynamoDBRestoreFromBackupPolicy" ->
          List.of(
              allow("RestoreTableFromBackup", table + "/backup/*"),
              allow(WRITES + " DeleteItem GetItem Query Scan", table));
      default -> throw new SyntaxException("unknown policy template " + name);
    };
  }

  static List<AttributeValue> ofConnector(String permission, String table) throws SyntaxException {
    return switch (permission) {
      case "Read" -> onItems(READS + " ConditionCheckItem PartiQLSelect", table);
      case "Write" ->
          onItems(WRITES + " DeleteItem PartiQLInsert PartiQLUpdate PartiQLDelete", table);
      default -> throw new SyntaxException("unknown permission " + permission + " of a connector");
    };
  }

  private static List<AttributeValue> onItems(String actions, String table) {
    return List.of(allow(actions, table), allow(actions, table + "/index/*"));
  }

  private static AttributeValue allow(String actions, String resource) {
    return object(
        "Effect",
        "Allow",
        "Action",
        Stream.of(actions.split(" ", -1)).map(each -> "dynamodb:" + each).toList(),
        "Resource",
        "arn:aws:dynamodb:*:*:table/" + resource);
  }
}
