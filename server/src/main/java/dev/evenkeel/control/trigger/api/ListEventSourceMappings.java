package dev.evenkeel.control.trigger.api;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Lists the mappings in the order of their UUIDs, with pagination.
record ListEventSourceMappings(Mappings mappings) implements LambdaOperation {
  private static final int PAGE_MAX = 100;

  private static final Structure.Builder INPUT = Structure.of("ListEventSourceMappingsRequest");
  private static final Member<String> SOURCE = INPUT.optional("EventSourceArn", Shape.string());
  private static final Member<String> FUNCTION =
      INPUT.optional("FunctionName", Mappings.FUNCTION_SHAPE);
  private static final Member<String> MARKER = INPUT.optional("Marker", Shape.string());
  private static final Member<Integer> LIMIT = INPUT.optional("MaxItems", Shape.integer(1, 10_000));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.unscoped();
  }

  @Override
  public Response run(Members request, Caller caller) {
    int limit = Math.min(PAGE_MAX, request.get(LIMIT, PAGE_MAX));
    List<Trigger> matching =
        mappings.triggers().store().mappings().stream()
            .filter(each -> each.uuid().compareTo(request.get(MARKER, "")) > 0)
            .filter(each -> each.streamArn().equals(request.get(SOURCE, each.streamArn())))
            .filter(each ->
                each.function()
                    .equals(Mappings.functionName(request.get(FUNCTION, each.function()))))
            .toList();
    JsonOut out = JsonOut.start().array("EventSourceMappings");
    matching.stream().limit(limit).forEach(each -> mappings.write(each, out.object()).end());
    out.endArray();
    return Response.ok(
        out.string("NextMarker", matching.size() > limit ? matching.get(limit - 1).uuid() : null));
  }
}
