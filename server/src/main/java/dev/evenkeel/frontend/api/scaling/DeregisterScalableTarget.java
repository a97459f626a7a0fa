package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Disables auto scaling for a table or index and deletes its policy. The current capacity is kept.
final class DeregisterScalableTarget implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DeregisterScalableTargetRequest");
  private static final TargetId.Parts NAME = TargetId.Parts.declare(INPUT);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DeregisterScalableTarget(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Scalable scalable = scalables.registered(NAME.of(request));
    scalables.scalings().change(scalable.units(), scaling -> scaling.withTarget(null));
    return Response.ok(JsonOut.start());
  }
}
