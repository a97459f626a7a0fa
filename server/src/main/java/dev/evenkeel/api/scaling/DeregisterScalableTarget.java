package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;

/// Disables auto scaling for a table or index and deletes its policy. The current capacity is kept.
final class DeregisterScalableTarget implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DeregisterScalableTargetRequest");
  private static final Named.Parts NAME = Named.Parts.next(INPUT);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DeregisterScalableTarget(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public String name() {
    return "DeregisterScalableTarget";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Scalable one = scalables.registered(NAME.of(request));
    scalables.scalings().change(one.units(), scaling -> scaling.withTarget(null));
    return Response.ok(JsonOut.start());
  }
}
