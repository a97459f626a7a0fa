package dev.evenkeel.control.trigger.api;

import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Creates a mapping. Its starting position is fixed before the response, so it delivers every
/// write that is sent afterwards.
record CreateEventSourceMapping(Mappings mappings, Supplier<String> uuids)
    implements LambdaOperation {
  private static final int MAPPINGS_MAX = 1_000;

  private static final Structure.Builder INPUT = Structure.of("CreateEventSourceMappingRequest");
  private static final Member<String> FUNCTION =
      INPUT.required("FunctionName", Mappings.FUNCTION_SHAPE);
  private static final Member<String> SOURCE =
      INPUT.optional("EventSourceArn", Shape.string(1, 1_024));
  private static final Member<String> POSITION =
      INPUT.optional(
          "StartingPosition", Shape.enumeration("TRIM_HORIZON", "LATEST", "AT_TIMESTAMP"));
  private static final Member<Long> TIMESTAMP =
      INPUT.optional("StartingPositionTimestamp", Shape.timestamp());
  private static final Member<SequencedMap<String, String>> TAGS =
      INPUT.optional("Tags", Mappings.TAGS_SHAPE);
  private static final DeliveryMembers DELIVERY = new DeliveryMembers(INPUT);
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    String function = Mappings.functionName(request.need(FUNCTION));
    needs.resource(
        "*", mappings.functionKey(function).withRequestTags(request.get(TAGS, new TreeMap<>())));
    if (request.has(SOURCE)) {
      Mappings.needsStream(request.need(SOURCE), needs);
    }
  }

  @Override
  public Response run(Members request, Caller caller) {
    Trigger trigger = validated(request);
    TriggerStore store = mappings.triggers().store();
    List<Trigger> existing = store.mappings();
    mappings.requireUnique(trigger, existing);
    if (existing.size() >= MAPPINGS_MAX) {
      throw Mappings.invalid("A cluster can have at most 1,000 event source mappings");
    }
    mappings.triggers().prepare();
    store.put(trigger);
    try {
      // Of two requests at the same time, at least one sees the other's mapping now.
      mappings.requireUnique(trigger, store.mappings());
    } catch (ApiException e) {
      store.remove(trigger.uuid());
      throw e;
    }
    return mappings.respond(mappings.begin(trigger));
  }

  private Trigger validated(Members request) {
    Trigger.Delivery delivery = DELIVERY.apply(request, Trigger.Delivery.DEFAULT, mappings);
    String position = request.get(POSITION, "");
    if (request.has(TIMESTAMP) || position.equals("AT_TIMESTAMP")) {
      throw Mappings.unsupported("StartingPositionTimestamp");
    }
    String stream = requireStream(request.get(SOURCE, ""));
    if (position.isEmpty()) {
      throw Mappings.invalid(
          "1 validation error detected: Value null at 'startingPosition' failed to satisfy constraint: Member must not be null.");
    }
    String function = Mappings.functionName(request.need(FUNCTION));
    mappings.requireFunction(function);
    return new Trigger(
        uuids.get(),
        function,
        stream,
        position.equals("LATEST"),
        delivery,
        new TreeMap<>(request.get(TAGS, new TreeMap<>())),
        request.get(DELIVERY.enabled, true) ? Trigger.State.ENABLED : Trigger.State.DISABLED,
        Trigger.USER_ACTION,
        Trigger.Positions.NEW,
        mappings.context().nowMillis());
  }

  private String requireStream(String arn) {
    if (!arn.matches("arn:aws[a-z-]*:dynamodb:[^/]+/[^/]+/stream/[^/]+")) {
      throw Mappings.invalid("EventSourceArn must be the ARN of a table's stream: " + arn);
    }
    if (mappings.context().streams().find(arn) == null) {
      throw Mappings.invalid("Stream not found: " + arn);
    }
    return arn;
  }
}
