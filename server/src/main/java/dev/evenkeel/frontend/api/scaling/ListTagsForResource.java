package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.Objects;

/// Lists the tags of a scalable target.
final class ListTagsForResource implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("ListTagsForResourceRequest");
  private static final Member<String> ARN = INPUT.required("ResourceARN", ScalingShapes.ARN);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  ListTagsForResource(Scalables scalables) {
    this.scalables = scalables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Scalable scalable = scalables.byArn(request.need(ARN));
    JsonOut out = JsonOut.start().object("Tags");
    Objects.requireNonNull(scalable.scaling().target()).tags().forEach(out::string);
    return Response.ok(out.end());
  }
}
