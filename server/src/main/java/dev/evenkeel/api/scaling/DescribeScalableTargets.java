package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ScalableTarget;
import java.util.List;
import java.util.Objects;

/// Lists the registered scalable targets, ordered by name.
final class DescribeScalableTargets implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScalableTargetsRequest");
  private static final Member<String> NAMESPACE =
      INPUT.required("ServiceNamespace", ScalingShapes.NAMESPACE);
  private static final Member<List<String>> RESOURCES =
      INPUT.optional("ResourceIds", ScalingShapes.IDS);
  private static final Member<String> DIMENSION =
      INPUT.optional("ScalableDimension", ScalingShapes.DIMENSION);
  private static final Page PAGE = Page.next(INPUT, 50);
  private static final Structure SHAPE = INPUT.build();

  /// The service-linked role that is reported if the client did not specify a role.
  private static final String ROLE =
      "aws-service-role/dynamodb.application-autoscaling.amazonaws.com/"
          + "AWSServiceRoleForApplicationAutoScaling_DynamoDBTable";

  private final Scalables scalables;

  DescribeScalableTargets(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public String name() {
    return "DescribeScalableTargets";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    List<String> resources = request.get(RESOURCES, List.of());
    List<Scalable> found =
        scalables.all().stream()
            .filter(one -> one.scaling().target() != null)
            .filter(one -> one.name().isAskedFor(request, NAMESPACE, DIMENSION))
            .filter(one -> resources.isEmpty() || resources.contains(one.name().resource()))
            .toList();
    return Response.ok(
        PAGE.answer(request, "ScalableTargets", found, one -> one.name().place(), this::write));
  }

  private void write(Scalable one, JsonOut out) {
    ScalableTarget target = Objects.requireNonNull(one.scaling().target());
    one.name().write(out);
    out.number("MinCapacity", target.least())
        .number("MaxCapacity", target.most())
        .string("RoleARN", target.role() == null ? scalables.arns().role(ROLE) : target.role())
        .seconds("CreationTime", target.createdMillis())
        .object("SuspendedState")
        .bool("DynamicScalingInSuspended", target.suspended().in())
        .bool("DynamicScalingOutSuspended", target.suspended().out())
        .bool("ScheduledScalingSuspended", target.suspended().scheduled())
        .end()
        .string("ScalableTargetARN", scalables.arn(one.units(), target));
  }
}
