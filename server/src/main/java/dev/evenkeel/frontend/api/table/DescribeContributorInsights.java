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
import org.jspecify.annotations.Nullable;

/// Reports whether Contributor Insights is enabled.
final class DescribeContributorInsights implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeContributorInsightsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> INDEX_NAME =
      INPUT.optional("IndexName", TableShapes.INDEX_NAME);
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;

  DescribeContributorInsights(TableResolver tables) {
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
    InsightsTarget target =
        InsightsTarget.of(tables.named(request.need(TABLE_NAME)), request.get(INDEX_NAME));
    @Nullable Insights insights = target.insights();
    JsonOut out = target.write(JsonOut.start());
    if (insights == null) {
      return Response.ok(out.string("ContributorInsightsStatus", target.status()));
    }
    return Response.ok(
        out.strings("ContributorInsightsRuleList", target.rules(insights))
            .string("ContributorInsightsStatus", target.status())
            .seconds("LastUpdateDateTime", insights.changedMillis())
            .string("ContributorInsightsMode", InsightsTarget.mode(insights)));
  }
}
