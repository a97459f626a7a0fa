package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Deletes the scaling policy of a table or index. Its capacity bounds still apply.
final class DeleteScalingPolicy implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DeleteScalingPolicyRequest");
  private static final Member<String> POLICY = INPUT.required("PolicyName", ScalingShapes.ID);
  private static final TargetId.Parts NAME = TargetId.Parts.declare(INPUT);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DeleteScalingPolicy(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    TargetId name = NAME.of(request);
    Scalable scalable = scalables.registered(name);
    scalables
        .scalings()
        .change(scalable.units(), scaling -> without(request.need(POLICY), scaling, name));
    return Response.ok(JsonOut.start());
  }

  private static Scaling without(String policy, Scaling scaling, TargetId name) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.policy() == null || !target.policy().name().equals(policy)) {
      throw name.notFound("No scaling policy found", ", policy name: " + policy);
    }
    return scaling.withTarget(target.withPolicy(null));
  }
}
