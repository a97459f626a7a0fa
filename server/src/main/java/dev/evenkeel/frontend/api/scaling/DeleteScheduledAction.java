package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Deletes a scheduled action. The capacity bounds keep their current values.
final class DeleteScheduledAction implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DeleteScheduledActionRequest");
  private static final Member<String> NAMESPACE =
      INPUT.required("ServiceNamespace", ScalingShapes.NAMESPACE);
  private static final Member<String> ACTION =
      INPUT.required("ScheduledActionName", ScalingShapes.ID);
  private static final Member<String> RESOURCE = INPUT.required("ResourceId", ScalingShapes.ID);
  private static final Member<String> DIMENSION =
      INPUT.required("ScalableDimension", ScalingShapes.DIMENSION);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DeleteScheduledAction(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    TargetId name =
        new TargetId(request.need(NAMESPACE), request.need(RESOURCE), request.need(DIMENSION));
    scalables
        .scalings()
        .change(
            scalables.registered(name).units(),
            scaling -> without(request.need(ACTION), scaling, name));
    return Response.ok(JsonOut.start());
  }

  private static Scaling without(String action, Scaling scaling, TargetId name) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.action(action) == null) {
      throw name.notFound("No scheduled action found", ", scheduled action name: " + action);
    }
    return scaling.withTarget(target.without(action));
  }
}
