package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.TableSettings.Insights;
import org.jspecify.annotations.Nullable;

/// Reports whether Contributor Insights is enabled.
final class DescribeContributorInsights implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeContributorInsightsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> INDEX_NAME =
      INPUT.optional("IndexName", TableShapes.INDEX_NAME);
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;

  DescribeContributorInsights(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "DescribeContributorInsights";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    InsightsTarget target =
        InsightsTarget.of(tables.named(request.need(TABLE_NAME)), request.get(INDEX_NAME));
    @Nullable Insights insights = target.insights();
    JsonOut out = target.write(JsonOut.start());
    if (insights == null) {
      return Response.ok(out.string("ContributorInsightsStatus", "DISABLED"));
    }
    return Response.ok(
        out.string("ContributorInsightsStatus", "ENABLED")
            .seconds("LastUpdateDateTime", insights.changedMillis())
            .string("ContributorInsightsMode", InsightsTarget.mode(insights)));
  }
}
