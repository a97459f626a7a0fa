package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.TableSettings.Insights;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import org.jspecify.annotations.Nullable;

/// Enables or disables Contributor Insights.
final class UpdateContributorInsights implements Operation.Blocking {
  private static final String THROTTLED = "THROTTLED_KEYS";
  private static final Structure.Builder INPUT = Structure.of("UpdateContributorInsightsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> INDEX_NAME =
      INPUT.optional("IndexName", TableShapes.INDEX_NAME);
  private static final Member<String> ACTION =
      INPUT.required("ContributorInsightsAction", Shape.enumeration("ENABLE", "DISABLE"));
  private static final Member<String> MODE =
      INPUT.optional(
          "ContributorInsightsMode", Shape.enumeration(THROTTLED, "ACCESSED_AND_THROTTLED_KEYS"));
  private static final Structure SHAPE = INPUT.build();

  private final Clock clock;
  private final TableResolver tables;

  UpdateContributorInsights(Clock clock, TableResolver tables) {
    this.clock = clock;
    this.tables = tables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE_NAME), request.get(INDEX_NAME), Needs.Keys.NONE);
  }

  @Override
  public Response run(Members request) {
    @Nullable Insights next =
        request.need(ACTION).equals("ENABLE")
            ? new Insights(THROTTLED.equals(request.get(MODE)), clock.wallMillis())
            : null;
    @Nullable String index = request.get(INDEX_NAME);
    InsightsTarget target = InsightsTarget.of(tables.named(request.need(TABLE_NAME)), index);
    tables.change(
        request.need(TABLE_NAME),
        table -> {
          long number = InsightsTarget.of(table, index).number();
          return table.withSettings(settings -> settings.withInsights(number, next));
        });
    JsonOut out = target.write(JsonOut.start());
    String off = target.insights() == null ? "DISABLED" : "DISABLING";
    return Response.ok(
        next == null
            ? out.string("ContributorInsightsStatus", off)
            : out.string("ContributorInsightsStatus", "ENABLING")
                .string("ContributorInsightsMode", InsightsTarget.mode(next)));
  }
}
