package dev.evenkeel.frontend.api.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestDatabase;
import dev.evenkeel.kit.NewTable;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the auto scaling API on a table and a global index, each provisioned with 5 units.
class ScalingOperationsTest {
  private static final String WRITES =
      "'ServiceNamespace':'dynamodb','ResourceId':'table/Tab',"
          + "'ScalableDimension':'dynamodb:table:WriteCapacityUnits'";
  private static final String READS = WRITES.replace("Write", "Read");
  private static final String INDEX =
      "'ServiceNamespace':'dynamodb','ResourceId':'table/Tab/index/byG',"
          + "'ScalableDimension':'dynamodb:index:WriteCapacityUnits'";
  private static final String NAMED =
      "service namespace: dynamodb, resource ID: table/Tab, scalable dimension:"
          + " dynamodb:table:WriteCapacityUnits";
  private static final Pattern ARN = Pattern.compile("'ScalableTargetARN':'([^']+)'");
  private static final Pattern TOKEN = Pattern.compile("'NextToken':'([^']+)'");

  @RegisterExtension private final TestDatabase db = new TestDatabase();

  @BeforeEach
  void createTable() {
    db.ok(
        "CreateTable",
        NewTable.of("Tab", "h:S")
            .provisioned(5, 5)
            .global("byG", "g:S", "ALL", NewTable.throughput(5, 5))
            .json());
    db.awaitDescribed("'TableStatus':'ACTIVE'");
  }

  private String scaling(String operation, String members) {
    return db.ok("AutoScaling." + operation, "{" + members + "}");
  }

  private String rejection(String operation, String members) {
    return db.rejection("AutoScaling." + operation, "{" + members + "}");
  }

  private String register(String name, int min, int max) {
    String response =
        scaling("RegisterScalableTarget", name + ",'MinCapacity':" + min + ",'MaxCapacity':" + max);
    return found(ARN, response);
  }

  private static String found(Pattern pattern, String response) {
    Matcher matcher = pattern.matcher(response);
    assertThat(matcher.find()).as(response).isTrue();
    return matcher.group(1);
  }

  private static String policy(String name, String percent, String metric) {
    return "'PolicyName':'"
        + name
        + "','PolicyType':'TargetTrackingScaling',"
        + "'TargetTrackingScalingPolicyConfiguration':{'TargetValue':"
        + percent
        + ",'ScaleInCooldown':60,'PredefinedMetricSpecification':{'PredefinedMetricType':'DynamoDB"
        + metric
        + "CapacityUtilization'}}";
  }

  @Test
  void adjustsTableAndIndexToBounds() {
    register(WRITES, 10, 20);
    register(READS, 1, 3);
    register(INDEX, 7, 20);
    db.awaitDescribed("'ReadCapacityUnits':3,'WriteCapacityUnits':10");
    db.awaitDescribed("'ReadCapacityUnits':5,'WriteCapacityUnits':7");
    assertThat(scaling("DescribeScalingActivities", WRITES))
        .contains(
            "'Description':'Setting write capacity units to 10.'",
            "'Cause':'minimum capacity was set to 10'",
            "'StatusCode':'Successful'");
    assertThat(scaling("DescribeScalingActivities", READS))
        .contains("'Cause':'maximum capacity was set to 3'");
  }

  @Test
  void reregisteringKeepsOmittedSettings() {
    String first = register(WRITES, 1, 20);
    String again =
        scaling(
            "RegisterScalableTarget",
            WRITES + ",'MaxCapacity':30,'SuspendedState':{'DynamicScalingInSuspended':true}");
    assertThat(found(ARN, again)).isEqualTo(first);
    assertThat(scaling("DescribeScalableTargets", "'ServiceNamespace':'dynamodb'"))
        .contains(
            first,
            "'MinCapacity':1,'MaxCapacity':30",
            "'DynamicScalingInSuspended':true,'DynamicScalingOutSuspended':false",
            "'RoleARN':'arn:aws:iam::000000000000:role/aws-service-role/dynamodb.");
  }

  @Test
  void aPolicyIsPutChangedAndDeleted() {
    register(WRITES, 1, 20);
    String put = scaling("PutScalingPolicy", WRITES + "," + policy("Mine", "10.0", "Write"));
    assertThat(put).contains(":resource/dynamodb/table/Tab:policyName/Mine'", "'Alarms':[]");
    assertThat(scaling("PutScalingPolicy", WRITES + "," + policy("Mine", "50.0", "Write")))
        .isEqualTo(put);
    assertThat(scaling("DescribeScalingPolicies", WRITES))
        .contains(
            "'PolicyName':'Mine'",
            "'TargetValue':50.0",
            "'PredefinedMetricType':'DynamoDBWriteCapacityUtilization'",
            "'ScaleInCooldown':60,'DisableScaleIn':false")
        .doesNotContain("ScaleOutCooldown");
    assertThat(rejection("PutScalingPolicy", WRITES + "," + policy("Other", "50", "Write")))
        .isEqualTo(
            "ValidationException: Only one TargetTrackingScaling policy for a given metric"
                + " specification is allowed.");
    assertThat(rejection("DeleteScalingPolicy", WRITES + ",'PolicyName':'Other'"))
        .isEqualTo(
            "ObjectNotFoundException: No scaling policy found for "
                + NAMED
                + ", policy name: Other");
    scaling("DeleteScalingPolicy", WRITES + ",'PolicyName':'Mine'");
    assertThat(scaling("DescribeScalingPolicies", WRITES)).isEqualTo("{'ScalingPolicies':[]}");
  }

  @Test
  void deregisteringDeletesPolicyAndKeepsActivities() {
    register(WRITES, 10, 20);
    scaling("PutScalingPolicy", WRITES + "," + policy("Mine", "70", "Write"));
    scaling("DeregisterScalableTarget", WRITES);
    assertThat(scaling("DescribeScalableTargets", "'ServiceNamespace':'dynamodb'"))
        .isEqualTo("{'ScalableTargets':[]}");
    assertThat(scaling("DescribeScalingActivities", WRITES)).contains("minimum capacity");
    String none = "ObjectNotFoundException: No scalable target registered for " + NAMED;
    assertThat(rejection("DeregisterScalableTarget", WRITES)).isEqualTo(none);
    assertThat(rejection("PutScalingPolicy", WRITES + "," + policy("Mine", "70", "Write")))
        .isEqualTo(none);
    register(WRITES, 1, 20);
    assertThat(scaling("DescribeScalingPolicies", WRITES)).isEqualTo("{'ScalingPolicies':[]}");
  }

  @Test
  void paginatesLists() {
    register(READS, 1, 20);
    register(WRITES, 1, 20);
    register(INDEX, 1, 20);
    String all = "'ServiceNamespace':'dynamodb','MaxResults':2";
    String first = scaling("DescribeScalableTargets", all);
    assertThat(first).contains("dynamodb:table:Read", "dynamodb:table:Write");
    assertThat(first).doesNotContain("dynamodb:index");
    String token = found(TOKEN, first);
    assertThat(scaling("DescribeScalableTargets", all + ",'NextToken':'" + token + "'"))
        .contains("'ResourceId':'table/Tab/index/byG'")
        .doesNotContain("dynamodb:table", "NextToken");
    assertThat(rejection("DescribeScalableTargets", all + ",'NextToken':'?'"))
        .startsWith("InvalidNextTokenException");
    assertThat(
            scaling(
                "DescribeScalableTargets",
                "'ServiceNamespace':'dynamodb','ResourceIds':['table/Tab'],"
                    + "'ScalableDimension':'dynamodb:table:ReadCapacityUnits'"))
        .contains("dynamodb:table:Read")
        .doesNotContain("dynamodb:table:Write", "dynamodb:index");
    assertThat(scaling("DescribeScalableTargets", "'ServiceNamespace':'ecs'"))
        .isEqualTo("{'ScalableTargets':[]}");
  }

  @Test
  void scheduledActionsArePutChangedAndDeleted() {
    String action = WRITES + ",'ScheduledActionName':'morning'";
    String schedule = ",'Schedule':'cron(0 8 ? * MON-FRI *)','Timezone':'Europe/Berlin'";
    String bounds = ",'ScalableTargetAction':{'MinCapacity':10}";
    assertThat(rejection("PutScheduledAction", action + schedule + bounds))
        .isEqualTo("ObjectNotFoundException: No scalable target registered for " + NAMED);
    register(WRITES, 1, 20);
    assertThat(rejection("PutScheduledAction", action + schedule)).contains("are required");
    scaling("PutScheduledAction", action + schedule + bounds + ",'EndTime':1900000000");
    scaling("PutScheduledAction", action + ",'Schedule':'rate(2 hours)'");
    assertThat(scaling("DescribeScheduledActions", "'ServiceNamespace':'dynamodb'"))
        .contains(
            ":resource/dynamodb/table/Tab:scheduledActionName/morning'",
            "'Schedule':'rate(2 hours)','Timezone':'Europe/Berlin'",
            "'ScalableTargetAction':{'MinCapacity':10}")
        .doesNotContain("EndTime", "MaxCapacity");
    for (String wrong :
        new String[] {
          "cron(0 8 * * *)", "cron(60 8 * * ? *)", "at(tomorrow)", "rate(0 days)", "daily"
        }) {
      assertThat(rejection("PutScheduledAction", action + ",'Schedule':'" + wrong + "'"))
          .startsWith("ValidationException: The schedule " + wrong + " is invalid");
    }
    assertThat(rejection("PutScheduledAction", action + ",'Timezone':'Mars'")).contains("Mars");
    assertThat(
            rejection("PutScheduledAction", action.replace("morning", "a:b") + schedule + bounds))
        .contains("'scheduledActionName' failed to satisfy constraint");
    scaling("DeleteScheduledAction", action);
    assertThat(rejection("DeleteScheduledAction", action))
        .isEqualTo(
            "ObjectNotFoundException: No scheduled action found for "
                + NAMED
                + ", scheduled action name: morning");
  }

  @Test
  void managesTargetTags() {
    String arn = "'ResourceARN':'" + register(WRITES, 1, 20) + "'";
    scaling("TagResource", arn + ",'Tags':{'team':'a','stage':'test'}");
    scaling("TagResource", arn + ",'Tags':{'team':'b'}");
    assertThat(scaling("ListTagsForResource", arn))
        .isEqualTo("{'Tags':{'stage':'test','team':'b'}}");
    scaling("UntagResource", arn + ",'TagKeys':['stage','other']");
    assertThat(scaling("ListTagsForResource", arn)).isEqualTo("{'Tags':{'team':'b'}}");
    scaling("DeregisterScalableTarget", WRITES);
    assertThat(rejection("ListTagsForResource", arn)).startsWith("ResourceNotFoundException");
  }

  @Test
  void rejectsInvalidTargets() {
    String bounds = ",'MinCapacity':1,'MaxCapacity':2";
    assertThat(rejection("RegisterScalableTarget", WRITES.replace("Tab", "None") + bounds))
        .isEqualTo("ValidationException: DynamoDB table does not exist: table/None");
    assertThat(rejection("RegisterScalableTarget", INDEX.replace("byG", "byX") + bounds))
        .isEqualTo("ValidationException: DynamoDB index does not exist: table/Tab/index/byX");
    for (String name :
        new String[] {
          WRITES.replace("table/", "dynamo/"),
          WRITES.replace("dynamodb:table:WriteCapacityUnits", "ecs:service:DesiredCount"),
          INDEX.replace(":index:", ":table:"),
          WRITES.replace("'dynamodb',", "'ecs',")
        }) {
      assertThat(rejection("RegisterScalableTarget", name + bounds))
          .isEqualTo(
              "ValidationException: Unsupported service namespace, resource type or scalable"
                  + " dimension");
    }
    assertThat(rejection("RegisterScalableTarget", WRITES + ",'MinCapacity':1"))
        .contains("Maximum capacity must be specified");
    assertThat(rejection("RegisterScalableTarget", WRITES + ",'MinCapacity':3,'MaxCapacity':2"))
        .contains("Maximum capacity cannot be less than minimum capacity");
    assertThat(rejection("RegisterScalableTarget", WRITES + ",'MinCapacity':0,'MaxCapacity':2"))
        .contains("at least 1");
    assertThat(
            rejection("RegisterScalableTarget", WRITES.replace("'dynamodb',", "'sqs',") + bounds))
        .startsWith(
            "ValidationException: 1 validation error detected: Value 'sqs' at 'serviceNamespace'"
                + " failed to satisfy constraint: Member must satisfy enum value set: [ecs,");
  }

  @Test
  void rejectsUnsupportedPolicies() {
    register(WRITES, 1, 20);
    assertThat(
            rejection(
                "PutScalingPolicy",
                WRITES
                    + ",'PolicyName':'p','PolicyType':'StepScaling',"
                    + "'StepScalingPolicyConfiguration':{'Cooldown':60,'StepAdjustments':[{}]}"))
        .contains("support only the policy type TargetTrackingScaling");
    assertThat(rejection("PutScalingPolicy", WRITES + ",'PolicyName':'p'"))
        .contains("TargetTrackingScalingPolicyConfiguration is required");
    assertThat(rejection("PutScalingPolicy", WRITES + "," + policy("p", "70", "Read")))
        .contains("DynamoDBWriteCapacityUtilization");
    for (String percent : new String[] {"9.9", "90.1", "-1", "1e300"}) {
      assertThat(rejection("PutScalingPolicy", WRITES + "," + policy("p", percent, "Write")))
          .endsWith(
              "For predefined metric type DynamoDBWriteCapacityUtilization, target value must be between '10.0' and '90.0', but was '"
                  + Double.parseDouble(percent)
                  + "'.");
    }
    assertThat(
            rejection(
                "PutScalingPolicy",
                WRITES
                    + ",'PolicyName':'p','TargetTrackingScalingPolicyConfiguration':{"
                    + "'TargetValue':50,'CustomizedMetricSpecification':{'MetricName':'x'}}"))
        .contains("CustomizedMetricSpecification is not supported");
  }

  @Test
  void deletingTableDeletesScalingSettings() {
    register(WRITES, 1, 20);
    db.ok("DeleteTable", "");
    createTable();
    assertThat(scaling("DescribeScalableTargets", "'ServiceNamespace':'dynamodb'"))
        .isEqualTo("{'ScalableTargets':[]}");
  }

  @Test
  void rejectsTargetWithoutBoundsOrOnDemand() {
    assertThat(rejection("RegisterScalableTarget", WRITES))
        .isEqualTo("ValidationException: Minimum capacity must be specified");
    db.ok("UpdateTable", "'BillingMode':'PAY_PER_REQUEST'");
    for (String name : List.of(WRITES, INDEX)) {
      assertThat(rejection("RegisterScalableTarget", name + ",'MinCapacity':1,'MaxCapacity':2"))
          .endsWith("Reason: PAY_PER_REQUEST table mode is not scalable.");
    }
  }

  @Test
  void dimensionFilterRequiresResource() {
    for (String listed :
        List.of("ScalableTargets", "ScalingPolicies", "ScalingActivities", "ScheduledActions")) {
      assertThat(rejection("Describe" + listed, WRITES.replace("'ResourceId':'table/Tab',", "")))
          .endsWith("Scalable dimension cannot be provided without a resource ID.");
    }
  }

  @Test
  void rejectsTagsForAnExistingTarget() {
    register(WRITES, 1, 20);
    assertThat(rejection("RegisterScalableTarget", WRITES + ",'Tags':{'team':'a'}"))
        .startsWith("ValidationException: The scalable target already exists");
  }

  @Test
  void rejectsAnInventedTokenAndADimensionWithoutAResource() {
    String all = "'ServiceNamespace':'dynamodb',";
    assertThat(rejection("DescribeScalableTargets", all + "'NextToken':'invented'"))
        .startsWith("InvalidNextTokenException");
    assertThat(
            rejection(
                "DescribeScalableTargets",
                all + "'ScalableDimension':'dynamodb:table:ReadCapacityUnits'"))
        .startsWith("ValidationException");
  }
}
