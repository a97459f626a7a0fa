package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.Scaling;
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
  public String name() {
    return "DeleteScheduledAction";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Named name =
        new Named(request.need(NAMESPACE), request.need(RESOURCE), request.need(DIMENSION));
    scalables
        .scalings()
        .change(
            scalables.registered(name).units(),
            scaling -> without(request.need(ACTION), scaling, name));
    return Response.ok(JsonOut.start());
  }

  private static Scaling without(String action, Scaling scaling, Named name) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || target.action(action) == null) {
      throw name.notFound("No scheduled action found", ", scheduled action name: " + action);
    }
    return scaling.withTarget(target.without(action));
  }
}
