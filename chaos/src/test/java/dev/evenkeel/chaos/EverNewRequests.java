package dev.evenkeel.chaos;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.policy;

import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.AccessClient.Result;
import dev.evenkeel.node.SampleRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends the sample request of any operation, each time with names that the server has never seen.
/// Odd requests address the existing table, user and role, and even requests name new ones.
final class EverNewRequests {
  private static final Duration CREATION_TIME = Duration.ofSeconds(90);
  private static final String LAMBDA = "AWSLambda_20150331.";
  private static final Pattern NAME = Pattern.compile("'([a-z]+)'");

  /// Words of the samples that a request needs in order to be valid.
  private static final Set<String> FIXED =
      Set.of("things", "p", "t", "dynamodb", "audit", "bucket", "info", "normal", "error");

  private static final String THINGS = "'TableName':'things'";
  private static final String DEFINITIONS =
      "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}]";
  private static final String KEY = "'Key':{'p':{'S':'a'}}";
  private static final String KEY_SCHEMA = "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]";
  private static final String UNITS =
      "'ProvisionedThroughput':{'ReadCapacityUnits':40000,'WriteCapacityUnits':40000}";
  private static final String TRUST =
      policy("{'Effect':'Allow','Action':'sts:*','Principal':{'AWS':'" + IAM + "root'}}");

  private final AccessClient root;
  private String backup = "";
  private String stream = "";
  private String mapping = "";
  private int number;

  EverNewRequests(AccessClient root) {
    this.root = root;
  }

  /// Creates what the samples refer to, unless it exists. An earlier operation may have deleted it.
  void prepare() {
    root.call("EvenkeelAdmin_1.ClearFaults", "{}");
    String table = "{'TableName':'things'}";
    root.call(
        "CreateTable",
        "{%s,%s,%s,%s}"
            .formatted(
                THINGS,
                KEY_SCHEMA,
                DEFINITIONS,
                "'ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':5},'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}"));
    root.awaitActive("things");
    stream = root.call("DescribeTable", table).get("LatestStreamArn");
    root.call(
        "UpdateContinuousBackups",
        "{'TableName':'things','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    backup =
        root.call("CreateBackup", "{'TableName':'things','BackupName':'first'}").get("BackupArn");
    root.call(
        "AnyScaleFrontendService.RegisterScalableTarget",
        "{" + SampleRequests.members("") + ",'MinCapacity':1,'MaxCapacity':9}");
    String source = "'FunctionName':'audit','EventSourceArn':'" + stream + "'";
    root.call(
        LAMBDA + "CreateEventSourceMapping",
        "{" + source + ",'StartingPosition':'LATEST','Enabled':false}");
    mapping = root.call(LAMBDA + "ListEventSourceMappings", "{" + source + "}").get("UUID");
    String all = policy(allow("dynamodb:*", "*"));
    root.iam("CreateUser", "UserName", "nobody");
    root.iam("CreateRole", "RoleName", "role", "AssumeRolePolicyDocument", TRUST);
    root.iam("UpdateAssumeRolePolicy", "RoleName", "role", "PolicyDocument", TRUST);
    root.iam("PutRolePolicy", "RoleName", "role", "PolicyName", "all", "PolicyDocument", all);
    root.iam("CreatePolicy", "PolicyName", "policy", "PolicyDocument", all);
  }

  /// @param operation a target, or an action of IAM or STS
  Result send(String operation) {
    number++;
    if (!operation.contains(":")) {
      // Servers ignore an unknown member, but their parser still reads its name.
      Result result = root.call(operation, "{'" + name(4_000) + "':1," + members(operation) + "}");
      if (operation.endsWith(".CreateTable") && result.status() == 200) {
        // A table that was accepted must fit.
        String table = "{'TableName':'" + result.get("TableName") + "'}";
        Await.until(
            CREATION_TIME,
            table + " is active",
            () -> root.call("DescribeTable", table).get("TableStatus").equals("ACTIVE"));
      }
      return result;
    }
    Result result = root.iam(operation.substring(operation.indexOf(':') + 1), parameters());
    if (!result.all("SecretAccessKey").isEmpty()) {
      root.as(result).read("things");
    }
    return result;
  }

  private String name(int length) {
    return "n" + number + "x".repeat(length);
  }

  private boolean isOnExisting() {
    return number % 2 == 1;
  }

  private static String list(int count, IntFunction<String> element) {
    return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
  }

  /// Some operations keep more of a request than their sample has.
  private String members(String target) {
    String paths = list(900, i -> "a" + i).substring(0, 3_900) + ",n" + number;
    String table = "'TableName':'things',";
    String tags =
        "'Tags':["
            + list(50, i -> "{'Key':'%s','Value':'%s'}".formatted(i + name(100), name(200)))
            + "]";
    return switch (target.replace("DynamoDB_20120810.", "")) {
      case "PutItem" ->
          table
              + "'Item':{'p':{'S':'a'},"
              + list(6, i -> "'" + i + name(60_000) + "':{'N':'1'}")
              + "}";
      case "GetItem" ->
          table
              + "'Key':{'p':{'S':'"
              + name(2_000)
              + "'}},'ProjectionExpression':'"
              + paths.replace(",n", "z,n")
              + "'";
      case "UpdateItem" ->
          table
              + KEY
              + ",'UpdateExpression':'REMOVE "
              + list(290, i -> "a" + i + ".b.c.d[1]")
              + ",n"
              + number
              + "'";
      case "Query" ->
          table
              + "'KeyConditionExpression':'p=:a','FilterExpression':'"
              + name(0)
              + " IN ("
              + list(100, _ -> "a.b.c.d.e.f.g.h.i.j.k.l.m.n.o.q")
              + ")','ExpressionAttributeValues':{':a':{'S':'a'}}";
      case "CreateTable" ->
          "'TableName':'"
              + name(3)
              + "',"
              + KEY_SCHEMA
              + ","
              + UNITS
              + ","
              + tags
              + ","
              + DEFINITIONS
              + ",'GlobalSecondaryIndexes':["
              + list(
                  20,
                  i ->
                      "{'IndexName':'index"
                          + i
                          + "',"
                          + KEY_SCHEMA
                          + ","
                          + UNITS
                          + ",'Projection':{'ProjectionType':'ALL'}}")
              + "]";
      case "AnyScaleFrontendService.PutScheduledAction" ->
          renamed(SampleRequests.members(target))
              + ",'Schedule':'rate(1 day)','ScalableTargetAction':{'MinCapacity':2}";
      default -> renamed(SampleRequests.members(target));
    };
  }

  private String renamed(String sample) {
    String existing =
        sample
            .replace("Parameters':{", "Parameters':{'BillingMode':'PAY_PER_REQUEST',")
            .replace("00000000-0000-0000-0000-000000000000", mapping)
            .replaceAll("arn:[^']*/backup/[^']*", backup)
            .replaceAll("arn:[^']*/stream/2026[^']*", stream)
            .replace(
                "'Policy':'{}'",
                "'Policy':'"
                    + document(",'Principal':{'AWS':'" + IAM + "root'}", 2_000).replace("\"", "\\'")
                    + "'");
    String named =
        NAME.matcher(existing)
            .replaceAll(word -> FIXED.contains(word.group(1)) ? "$0" : "'$1" + name(30) + "'");
    return isOnExisting() ? named : named.replace("things", name(30));
  }

  /// Returns a policy of about the given length that is dense in patterns.
  private String document(String more, int length) {
    return policy(
        "{'Sid':'%s','Effect':'Allow','Action':'dynamodb:*','Resource':'%s'%s,'Condition':{'StringNotLike':{'aws:username':[%s]}}}"
            .formatted(
                name(0), AccessClient.TABLE + "things", more, list(length / 5, _ -> "'a*'")));
  }

  private String[] parameters() {
    Map<String, String> all = new LinkedHashMap<>();
    String[] sample = SampleRequests.parameters();
    for (int i = 0; i < sample.length; i += 2) {
      all.put(sample[i], sample[i + 1]);
    }
    List<String> renamed = new ArrayList<>(List.of("PolicyName", "RoleSessionName", "Url"));
    if (!isOnExisting()) {
      renamed.addAll(List.of("UserName", "RoleName"));
    }
    renamed.forEach(key -> all.merge(key, name(20), String::concat));
    all.put("Policy", document("", 1_300));
    all.put("PolicyDocument", document("", 1_300));
    all.put("AssumeRolePolicyDocument", TRUST);
    all.put("Tags.member.1.Key", name(100));
    all.put("Tags.member.1.Value", name(200));
    return all.entrySet().stream()
        .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
        .toArray(String[]::new);
  }
}
