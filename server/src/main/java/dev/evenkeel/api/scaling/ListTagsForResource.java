package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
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
  public String name() {
    return "ListTagsForResource";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Scalable one = scalables.tagged(request.need(ARN));
    JsonOut out = JsonOut.start().object("Tags");
    Objects.requireNonNull(one.scaling().target()).tags().forEach(out::string);
    return Response.ok(out.end());
  }
}
