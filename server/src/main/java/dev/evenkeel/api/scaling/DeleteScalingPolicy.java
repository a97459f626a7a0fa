package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.Scaling;
import org.jspecify.annotations.Nullable;

/// Deletes the scaling policy of a table or index. Its capacity bounds still apply.
final class DeleteScalingPolicy implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DeleteScalingPolicyRequest");
  private static final Member<String> POLICY = INPUT.required("PolicyName", ScalingShapes.ID);
  private static final Named.Parts NAME = Named.Parts.next(INPUT);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DeleteScalingPolicy(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public String name() {
    return "DeleteScalingPolicy";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Named name = NAME.of(request);
    Scalable one = scalables.registered(name);
    scalables
        .scalings()
        .change(one.units(), scaling -> without(request.need(POLICY), scaling, name));
    return Response.ok(JsonOut.start());
  }

  private static Scaling without(String policy, Scaling scaling, Named name) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.policy() == null || !target.policy().name().equals(policy)) {
      throw name.notFound("No scaling policy found", ", policy name: " + policy);
    }
    return scaling.withTarget(target.withPolicy(null));
  }
}
