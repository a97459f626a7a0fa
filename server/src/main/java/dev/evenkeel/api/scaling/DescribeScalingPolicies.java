package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.ScalableTarget.TargetTracking;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists the scaling policies of tables and indexes.
final class DescribeScalingPolicies implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScalingPoliciesRequest");
  private static final Member<List<String>> NAMES =
      INPUT.optional("PolicyNames", ScalingShapes.IDS);
  private static final Named.Filter FILTER = Named.Filter.next(INPUT);
  private static final Page PAGE = Page.next(INPUT, 10);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DescribeScalingPolicies(Scalables scalables) {
    this.scalables = scalables;
  }

  private record Policy(ProvisionedUnits units, TargetTracking tracking) {
    Named of() {
      return Named.of(units);
    }
  }

  @Override
  public String name() {
    return "DescribeScalingPolicies";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    List<String> names = request.get(NAMES, List.of());
    List<Policy> found = new ArrayList<>();
    for (Scalable one : scalables.all()) {
      @Nullable ScalableTarget target = one.scaling().target();
      @Nullable TargetTracking policy = target == null ? null : target.policy();
      if (policy != null
          && FILTER.includes(request, one.name())
          && (names.isEmpty() || names.contains(policy.name()))) {
        found.add(new Policy(one.units(), policy));
      }
    }
    return Response.ok(
        PAGE.answer(request, "ScalingPolicies", found, each -> each.of().place(), this::write));
  }

  private void write(Policy policy, JsonOut out) {
    TargetTracking tracking = policy.tracking();
    out.string("PolicyARN", scalables.arn(policy.units(), tracking))
        .string("PolicyName", tracking.name());
    policy.of().write(out);
    out.string("PolicyType", PutScalingPolicy.TARGET_TRACKING)
        .object("TargetTrackingScalingPolicyConfiguration")
        .decimal("TargetValue", tracking.percent())
        .object("PredefinedMetricSpecification")
        .string("PredefinedMetricType", PutScalingPolicy.metric(policy.units().writes()))
        .end()
        .number("ScaleOutCooldown", tracking.outCooldownSeconds())
        .number("ScaleInCooldown", tracking.inCooldownSeconds())
        .bool("DisableScaleIn", tracking.onlyOut())
        .end()
        .array("Alarms")
        .endArray()
        .seconds("CreationTime", tracking.createdMillis());
  }
}
