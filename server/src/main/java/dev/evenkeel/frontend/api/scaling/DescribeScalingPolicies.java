package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Lists the scaling policies of tables and indexes.
final class DescribeScalingPolicies implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScalingPoliciesRequest");
  private static final Member<List<String>> NAMES =
      INPUT.optional("PolicyNames", ScalingShapes.IDS);
  private static final TargetId.Filter FILTER = TargetId.Filter.declare(INPUT);
  private static final Pagination PAGE = Pagination.declare(INPUT, 10);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DescribeScalingPolicies(Scalables scalables) {
    this.scalables = scalables;
  }

  private record Policy(ProvisionedUnits units, TargetTracking tracking) {
    TargetId of() {
      return TargetId.of(units);
    }
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Predicate<TargetId> filter = FILTER.of(request);
    List<String> names = request.get(NAMES, List.of());
    List<Policy> found = new ArrayList<>();
    for (Scalable scalable : scalables.all()) {
      @Nullable ScalableTarget target = scalable.scaling().target();
      @Nullable TargetTracking policy = target == null ? null : target.policy();
      if (policy != null
          && filter.test(scalable.name())
          && (names.isEmpty() || names.contains(policy.name()))) {
        found.add(new Policy(scalable.units(), policy));
      }
    }
    return Response.ok(
        PAGE.writePage(
            request, "ScalingPolicies", found, each -> each.of().sortKey(), this::write));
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
