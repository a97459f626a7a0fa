package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Removes tags from a scalable target.
final class UntagResource implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("UntagResourceRequest");
  private static final Member<String> ARN = INPUT.required("ResourceARN", ScalingShapes.ARN);
  private static final Member<List<String>> KEYS =
      INPUT.required("TagKeys", Shape.list(ScalingShapes.TAG_KEY, 0, 200));
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  UntagResource(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Tags.checkKeys(request.need(KEYS));
    scalables.changeTags(request.need(ARN), tags -> request.need(KEYS).forEach(tags::remove));
    return Response.ok(JsonOut.start());
  }
}
