package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.ScheduledAction;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.time.DateTimeException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Schedules changes to the capacity bounds of a table or index.
final class PutScheduledAction implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("PutScheduledActionRequest");
  private static final Member<String> NAMESPACE =
      INPUT.required("ServiceNamespace", ScalingShapes.NAMESPACE);
  private static final Member<String> SCHEDULE = INPUT.optional("Schedule", ScalingShapes.ID);
  private static final Member<String> ZONE = INPUT.optional("Timezone", ScalingShapes.ID);
  private static final Member<String> ACTION =
      INPUT.required("ScheduledActionName", Shape.string(1, 256));
  private static final Member<String> RESOURCE = INPUT.required("ResourceId", ScalingShapes.ID);
  private static final Member<String> DIMENSION =
      INPUT.required("ScalableDimension", ScalingShapes.DIMENSION);
  private static final Member<Long> START = INPUT.optional("StartTime", Shape.timestamp());
  private static final Member<Long> END = INPUT.optional("EndTime", Shape.timestamp());
  private static final Member<Members> BOUNDS =
      INPUT.optional("ScalableTargetAction", Bounds.SHAPE);
  private static final Structure SHAPE = INPUT.build();

  private static final int ACTIONS_MAX = 200;
  private static final Pattern NAMES =
      Pattern.compile(
          "(?!((^[ ]+.*)|(.*([\\u0000-\\u001f]|[\\u007f-\\u009f]|[:/|])+.*)|(.*[ ]+$))).+");

  private final Clock clock;
  private final Scalables scalables;

  PutScheduledAction(Clock clock, Scalables scalables) {
    this.clock = clock;
    this.scalables = scalables;
  }

  /// The shape of the new capacity bounds.
  private static final class Bounds {
    private static final Structure.Builder INPUT = Structure.of("ScalableTargetAction");
    static final Member<Integer> MIN = INPUT.optional("MinCapacity", ScalingShapes.NUMBER);
    static final Member<Integer> MAX = INPUT.optional("MaxCapacity", ScalingShapes.NUMBER);
    static final Structure SHAPE = INPUT.build();

    private Bounds() {}
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    ScalingShapes.checkPattern(request.need(ACTION), ACTION, NAMES);
    TargetId name =
        new TargetId(request.need(NAMESPACE), request.need(RESOURCE), request.need(DIMENSION));
    long now = clock.wallMillis();
    scalables
        .scalings()
        .change(scalables.registered(name).units(), scaling -> with(request, scaling, name, now));
    return Response.ok(JsonOut.start());
  }

  private static Scaling with(Members request, Scaling scaling, TargetId name, long nowMillis) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null) {
      throw name.notRegistered();
    }
    ScheduledAction action = action(request, target.action(request.need(ACTION)), nowMillis);
    check(action);
    ScalableTarget next = target.with(action);
    if (next.actions().size() > ACTIONS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "A scalable target can have " + ACTIONS_MAX + " scheduled actions at most");
    }
    return scaling.withTarget(next);
  }

  /// Builds the action. Omitted members keep their previous values, except for the start and end
  /// times.
  private static ScheduledAction action(
      Members request, @Nullable ScheduledAction before, long nowMillis) {
    @Nullable String schedule = request.get(SCHEDULE);
    @Nullable Members bounds = request.get(BOUNDS);
    if (before == null && (schedule == null || bounds == null)) {
      throw ApiException.validation(
          "Schedule and ScalableTargetAction are required for a new scheduled action");
    }
    @Nullable String zone = request.get(ZONE);
    return new ScheduledAction(
        request.need(ACTION),
        before == null ? nowMillis : before.createdMillis(),
        schedule == null && before != null ? before.schedule() : request.need(SCHEDULE),
        zone == null && before != null ? before.zone() : zone,
        request.get(START),
        request.get(END),
        bounds == null && before != null ? before.min() : bound(bounds, Bounds.MIN),
        bounds == null && before != null ? before.max() : bound(bounds, Bounds.MAX),
        nowMillis);
  }

  private static @Nullable Long bound(@Nullable Members bounds, Member<Integer> member) {
    @Nullable Integer units = bounds == null ? null : bounds.get(member);
    return units == null ? null : units.longValue();
  }

  private static void check(ScheduledAction action) {
    try {
      action.times();
    } catch (DateTimeException | IllegalArgumentException e) {
      throw ApiException.validation(
          "The schedule " + action.schedule() + " is invalid: " + e.getMessage());
    }
    @Nullable Long min = action.min();
    @Nullable Long max = action.max();
    if (min == null && max == null) {
      throw ApiException.validation("ScalableTargetAction must have MinCapacity or MaxCapacity");
    }
    if ((min != null && min < 1) || (max != null && max < (min == null ? 1 : min))) {
      throw ApiException.validation(
          "MinCapacity must be at least 1 for DynamoDB, and MaxCapacity no less than that");
    }
    @Nullable Long start = action.startMillis();
    @Nullable Long end = action.endMillis();
    if (start != null && end != null && end < start) {
      throw ApiException.validation("EndTime must be later than StartTime");
    }
  }
}
