package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests auto scaling in a three-node cluster where each node receives a third of the requests.
@ExtendWith(Silence.class)
@Tag("extended")
class ScalingTableTest {
  private static final long LIMIT = 300 * OneGroup.SECOND;
  private static final int SECONDS = 200;
  private static final String NAMED =
      """
      "ServiceNamespace":"dynamodb","ResourceId":"table/%s",\
      "ScalableDimension":"dynamodb:table:WriteCapacityUnits"\
      """
          .formatted(Session.TABLE);
  private static final String CREATED =
      """
      {"TableName":"%s",
       "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":4},
       "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},
                               {"AttributeName":"sk","AttributeType":"S"}],
       "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},
                    {"AttributeName":"sk","KeyType":"RANGE"}]}\
      """
          .formatted(Session.TABLE);
  private static final String POLICY =
      """
      "PolicyName":"half","PolicyType":"TargetTrackingScaling",
      "TargetTrackingScalingPolicyConfiguration":{"TargetValue":50.0,
        "PredefinedMetricSpecification":{
          "PredefinedMetricType":"DynamoDBWriteCapacityUtilization"}}\
      """;

  private final OneGroup group = new OneGroup(LIMIT);

  private String ok(ZonedNode node, String operation, String members) {
    var response = group.calls.once(node, operation, "{" + members + "}");
    OneGroup.assertOk(response);
    return response.body();
  }

  @ParameterizedTest
  @EnumSource(
      value = CapacityMode.class,
      names = {"COUNT", "ENFORCE"})
  void scalesOnTheConsumptionOfAllRouters(CapacityMode capacity) {
    group.region.capacity(capacity);
    group.region.start();
    group.calls.await(group.region::serves);
    group.calls.await(() -> group.calls.once("CreateTable", CREATED).error().contains("InUse"));
    List<ZonedNode> nodes = List.copyOf(group.region.nodes());
    ZonedNode one = nodes.getFirst();
    ZonedNode other = nodes.getLast();
    ok(one, "AutoScaling.RegisterScalableTarget", NAMED + ",\"MinCapacity\":4,\"MaxCapacity\":20");
    ok(other, "AutoScaling.PutScalingPolicy", NAMED + "," + POLICY);

    for (int second = 0; second < SECONDS; second++) {
      for (ZonedNode node : nodes) {
        group.region.call(node, "PutItem", OneGroup.putRequest(second), _ -> {});
      }
      group.calls.sleep(OneGroup.SECOND);
    }

    // Three writes per second at a 50% target require six WCU.
    assertThat(ok(one, "DescribeTable", "\"TableName\":\"" + Session.TABLE + "\""))
        .containsPattern("\"ReadCapacityUnits\":1,\"WriteCapacityUnits\":[67]\\b");
    assertThat(ok(other, "AutoScaling.DescribeScalingActivities", NAMED))
        .contains("for 2 minutes triggered policy half");
  }
}
