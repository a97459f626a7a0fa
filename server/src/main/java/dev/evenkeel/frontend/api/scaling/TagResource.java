package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.SequencedMap;

/// Adds tags to a scalable target, replacing existing tags with the same keys.
final class TagResource implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("TagResourceRequest");
  private static final Member<String> ARN = INPUT.required("ResourceARN", ScalingShapes.ARN);
  private static final Member<SequencedMap<String, String>> TAGS =
      INPUT.required("Tags", ScalingShapes.TAGS);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  TagResource(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Tags.checkKeys(request.need(TAGS).keySet());
    scalables.changeTags(
        request.need(ARN),
        tags -> {
          tags.putAll(request.need(TAGS));
          Tags.checkCount(tags);
        });
    return Response.ok(JsonOut.start());
  }
}
