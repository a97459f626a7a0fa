package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScheduledAction;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Lists the scheduled actions of tables and indexes.
final class DescribeScheduledActions implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScheduledActionsRequest");
  private static final Member<List<String>> NAMES =
      INPUT.optional("ScheduledActionNames", ScalingShapes.IDS);
  private static final TargetId.Filter FILTER = TargetId.Filter.declare(INPUT);
  private static final Pagination PAGE = Pagination.declare(INPUT, 50);
  private static final Structure SHAPE = INPUT.build();

  private final Scalables scalables;

  DescribeScheduledActions(Scalables scalables) {
    this.scalables = scalables;
  }

  private record Scheduled(ProvisionedUnits units, ScheduledAction action) {
    String sortKey() {
      return TargetId.of(units).sortKey() + " " + action.name();
    }
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Predicate<TargetId> filter = FILTER.of(request);
    List<String> names = request.get(NAMES, List.of());
    List<Scheduled> found = new ArrayList<>();
    for (Scalable scalable : scalables.all()) {
      @Nullable ScalableTarget target = scalable.scaling().target();
      if (target != null && filter.test(scalable.name())) {
        target.actions().stream()
            .filter(action -> names.isEmpty() || names.contains(action.name()))
            .forEach(action -> found.add(new Scheduled(scalable.units(), action)));
      }
    }
    return Response.ok(
        PAGE.writePage(request, "ScheduledActions", found, Scheduled::sortKey, this::write));
  }

  private void write(Scheduled scheduled, JsonOut out) {
    ScheduledAction action = scheduled.action();
    out.string("ScheduledActionName", action.name())
        .string("ScheduledActionARN", scalables.arn(scheduled.units(), action))
        .string("Schedule", action.schedule())
        .string("Timezone", action.zone());
    TargetId.of(scheduled.units()).write(out);
    if (action.startMillis() != null) {
      out.seconds("StartTime", action.startMillis());
    }
    if (action.endMillis() != null) {
      out.seconds("EndTime", action.endMillis());
    }
    out.object("ScalableTargetAction")
        .number("MinCapacity", action.min())
        .number("MaxCapacity", action.max())
        .end()
        .seconds("CreationTime", action.createdMillis());
  }
}
