package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.ScheduledAction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists the scheduled actions of tables and indexes.
final class DescribeScheduledActions implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScheduledActionsRequest");
  private static final Member<List<String>> NAMES =
      INPUT.optional("ScheduledActionNames", ScalingShapes.IDS);
  private static final Named.Filter FILTER = Named.Filter.next(INPUT);
  private static final Page PAGE = Page.next(INPUT, 50);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DescribeScheduledActions(Scalables scalables) {
    this.scalables = scalables;
  }

  private record Scheduled(ProvisionedUnits units, ScheduledAction action) {
    String place() {
      return Named.of(units).place() + " " + action.name();
    }
  }

  @Override
  public String name() {
    return "DescribeScheduledActions";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    List<String> names = request.get(NAMES, List.of());
    List<Scheduled> found = new ArrayList<>();
    for (Scalable one : scalables.all()) {
      @Nullable ScalableTarget target = one.scaling().target();
      if (target != null && FILTER.includes(request, one.name())) {
        target.actions().stream()
            .filter(action -> names.isEmpty() || names.contains(action.name()))
            .forEach(action -> found.add(new Scheduled(one.units(), action)));
      }
    }
    return Response.ok(
        PAGE.answer(request, "ScheduledActions", found, Scheduled::place, this::write));
  }

  private void write(Scheduled scheduled, JsonOut out) {
    ScheduledAction action = scheduled.action();
    out.string("ScheduledActionName", action.name())
        .string("ScheduledActionARN", scalables.arn(scheduled.units(), action))
        .string("Schedule", action.schedule())
        .string("Timezone", action.zone());
    Named.of(scheduled.units()).write(out);
    if (action.startMillis() != null) {
      out.seconds("StartTime", action.startMillis());
    }
    if (action.endMillis() != null) {
      out.seconds("EndTime", action.endMillis());
    }
    out.object("ScalableTargetAction")
        .number("MinCapacity", action.least())
        .number("MaxCapacity", action.most())
        .end()
        .seconds("CreationTime", action.createdMillis());
  }
}
