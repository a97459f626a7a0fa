package dev.evenkeel.control.trigger.api;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.Objects;

/// Changes a mapping's function or options, or enables or disables it. Its position stays.
record UpdateEventSourceMapping(Mappings mappings) implements LambdaOperation.OnMapping {
  private static final Structure.Builder INPUT = Structure.of("UpdateEventSourceMappingRequest");
  private static final Member<String> ID = INPUT.required("UUID", Mappings.UUID_SHAPE);
  private static final Member<String> FUNCTION =
      INPUT.optional("FunctionName", Mappings.FUNCTION_SHAPE);
  private static final DeliveryMembers DELIVERY = new DeliveryMembers(INPUT);
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request, Caller caller) {
    Trigger before = mappings.authorized(request.need(ID), name(), caller);
    Trigger planned = updated(before, request);
    if (!planned.function().equals(before.function())) {
      mappings.authorize(before.uuid(), planned, name(), caller);
      mappings.requireFunction(planned.function());
      mappings.requireUnique(planned, mappings.triggers().store().mappings());
    }
    // Any other change may pass records to a function or a bucket that had none of them.
    if (planned.state() != Trigger.State.DISABLED
        || !planned.function().equals(before.function())
        || !planned.delivery().equals(before.delivery())) {
      mappings
          .authorizer()
          .check(caller.origin(), "", needs -> Mappings.needsStream(before.streamArn(), needs));
    }
    boolean isRedirected =
        !planned.function().equals(before.function())
            || !Objects.equals(planned.delivery().failureArn(), before.delivery().failureArn());
    if (isRedirected && mappings.context().streams().find(before.streamArn()) == null) {
      // The policy of a deleted table's stream can no longer be checked.
      throw Mappings.invalid("Stream not found: " + before.streamArn());
    }
    mappings.triggers().prepare();
    Trigger after = mappings.change(before.uuid(), current -> updated(current, request));
    boolean mustBegin = after.state() == Trigger.State.ENABLED && !after.positions().haveBegun();
    return mappings.respond(mustBegin ? mappings.begin(after) : after);
  }

  private Trigger updated(Trigger trigger, Members request) {
    Trigger next =
        trigger.with(
            request.has(FUNCTION)
                ? Mappings.functionName(request.need(FUNCTION))
                : trigger.function(),
            DELIVERY.apply(request, trigger.delivery(), mappings));
    long now = mappings.context().nowMillis();
    if (!request.has(DELIVERY.enabled)) {
      return next.with(trigger.state(), trigger.reason(), now);
    }
    return next.with(
        request.need(DELIVERY.enabled) ? Trigger.State.ENABLED : Trigger.State.DISABLED,
        Trigger.USER_ACTION,
        now);
  }
}
