package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.TableSettings.Insights;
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
  private final Tables tables;

  UpdateContributorInsights(Clock clock, Tables tables) {
    this.clock = clock;
    this.tables = tables;
  }

  @Override
  public String name() {
    return "UpdateContributorInsights";
  }

  @Override
  public Structure input() {
    return SHAPE;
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
