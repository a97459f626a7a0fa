package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.applicationautoscaling.ApplicationAutoScalingClient;
import software.amazon.awssdk.services.applicationautoscaling.model.MetricType;
import software.amazon.awssdk.services.applicationautoscaling.model.ObjectNotFoundException;
import software.amazon.awssdk.services.applicationautoscaling.model.PolicyType;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalableDimension;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalableTarget;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalingActivity;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalingActivityStatusCode;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalingPolicy;
import software.amazon.awssdk.services.applicationautoscaling.model.ServiceNamespace;
import software.amazon.awssdk.services.applicationautoscaling.model.ValidationException;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputDescription;

/// Tests table auto scaling through the SDK's Application Auto Scaling client.
@Tag("extended")
class AutoScalingTest {
  private static final ServiceNamespace DYNAMODB = ServiceNamespace.DYNAMODB;
  private static final ScalableDimension WRITES =
      ScalableDimension.DYNAMODB_TABLE_WRITE_CAPACITY_UNITS;

  private final ApplicationAutoScalingClient scaling =
      ApplicationAutoScalingClient.builder()
          .endpointOverride(Endpoint.uri())
          .region(Region.of(Endpoint.region()))
          .credentialsProvider(Clients.credentials())
          .build();
  private final TestTable table =
      TestTable.create(r ->
          r.billingMode(BillingMode.PROVISIONED)
              .provisionedThroughput(p -> p.readCapacityUnits(5L).writeCapacityUnits(5L)));
  private final String resource = "table/" + table.name();

  @AfterEach
  void close() {
    table.close();
    scaling.close();
  }

  private String register(int min, int max) {
    return scaling
        .registerScalableTarget(r ->
            r.serviceNamespace(DYNAMODB)
                .resourceId(resource)
                .scalableDimension(WRITES)
                .minCapacity(min)
                .maxCapacity(max)
                .tags(Map.of("team", "a")))
        .scalableTargetARN();
  }

  private void putPolicy() {
    scaling.putScalingPolicy(r ->
        r.policyName("writes")
            .serviceNamespace(DYNAMODB)
            .resourceId(resource)
            .scalableDimension(WRITES)
            .policyType(PolicyType.TARGET_TRACKING_SCALING)
            .targetTrackingScalingPolicyConfiguration(c ->
                c.targetValue(70.0)
                    .scaleOutCooldown(60)
                    .predefinedMetricSpecification(m ->
                        m.predefinedMetricType(MetricType.DYNAMO_DB_WRITE_CAPACITY_UTILIZATION))));
  }

  @Test
  void registeringTargetMovesCapacityWithinBounds() {
    String arn = register(10, 20);

    ScalableTarget target =
        scaling
            .describeScalableTargetsPaginator(
                r -> r.serviceNamespace(DYNAMODB).resourceIds(resource).maxResults(1))
            .scalableTargets()
            .stream()
            .findFirst()
            .orElseThrow();
    assertThat(target.scalableTargetARN()).isEqualTo(arn);
    assertThat(target.minCapacity()).isEqualTo(10);
    assertThat(target.maxCapacity()).isEqualTo(20);
    assertThat(target.creationTime()).isNotNull();
    assertThat(scaling.listTagsForResource(r -> r.resourceARN(arn)).tags())
        .containsExactly(Map.entry("team", "a"));

    ProvisionedThroughputDescription provisioned =
        table.ddb().describeTable(r -> r.tableName(table.name())).table().provisionedThroughput();
    assertThat(provisioned.readCapacityUnits()).isEqualTo(5);
    assertThat(provisioned.writeCapacityUnits()).isEqualTo(10);
    ScalingActivity activity =
        scaling
            .describeScalingActivities(r -> r.serviceNamespace(DYNAMODB).resourceId(resource))
            .scalingActivities()
            .getFirst();
    assertThat(activity.statusCode()).isEqualTo(ScalingActivityStatusCode.SUCCESSFUL);
    assertThat(activity.description()).isEqualTo("Setting write capacity units to 10.");
  }

  @Test
  void policyIsStoredAndDeletedWithItsTarget() {
    register(1, 20);
    putPolicy();

    ScalingPolicy policy =
        scaling
            .describeScalingPolicies(r -> r.serviceNamespace(DYNAMODB).resourceId(resource))
            .scalingPolicies()
            .getFirst();
    assertThat(policy.policyName()).isEqualTo("writes");
    assertThat(policy.targetTrackingScalingPolicyConfiguration().targetValue()).isEqualTo(70);
    assertThat(policy.targetTrackingScalingPolicyConfiguration().scaleOutCooldown()).isEqualTo(60);
    assertThat(policy.targetTrackingScalingPolicyConfiguration().scaleInCooldown()).isNull();

    scaling.deregisterScalableTarget(
        r -> r.serviceNamespace(DYNAMODB).resourceId(resource).scalableDimension(WRITES));
    assertThat(
            scaling
                .describeScalingPolicies(r -> r.serviceNamespace(DYNAMODB).resourceId(resource))
                .scalingPolicies())
        .isEmpty();
  }

  @Test
  void returnsAutoScalingErrorTypes() {
    assertThatThrownBy(this::putPolicy)
        .isInstanceOf(ObjectNotFoundException.class)
        .hasMessageContaining("No scalable target registered");
    assertThatThrownBy(() -> register(3, 2)).isInstanceOf(ValidationException.class);
  }
}
