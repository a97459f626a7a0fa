package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.ScalingRole;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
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
  private static final Pagination PAGE = Pagination.declare(INPUT, 50);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DescribeScalableTargets(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    List<String> resources = request.get(RESOURCES, List.of());
    TargetId.checkFilter(!resources.isEmpty(), request.has(DIMENSION));
    List<Scalable> found =
        scalables.all().stream()
            .filter(scalable -> scalable.scaling().target() != null)
            .filter(scalable -> scalable.name().matches(request, NAMESPACE, DIMENSION))
            .filter(
                scalable -> resources.isEmpty() || resources.contains(scalable.name().resource()))
            .toList();
    return Response.ok(
        PAGE.writePage(
            request, "ScalableTargets", found, scalable -> scalable.name().sortKey(), this::write));
  }

  private void write(Scalable scalable, JsonOut out) {
    ScalableTarget target = Objects.requireNonNull(scalable.scaling().target());
    scalable.name().write(out);
    out.number("MinCapacity", target.min())
        .number("MaxCapacity", target.max())
        .string("RoleARN", ScalingRole.arn(target))
        .seconds("CreationTime", target.createdMillis())
        .object("SuspendedState")
        .bool("DynamicScalingInSuspended", target.suspended().in())
        .bool("DynamicScalingOutSuspended", target.suspended().out())
        .bool("ScheduledScalingSuspended", target.suspended().scheduled())
        .end()
        .string("ScalableTargetARN", scalables.arn(scalable.units(), target));
  }
}
