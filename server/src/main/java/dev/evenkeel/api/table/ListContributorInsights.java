package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.Table;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Lists the tables and global indexes that have Contributor Insights enabled.
final class ListContributorInsights implements Operation.Blocking {
  private static final int LISTED_MAX = 100;
  private static final Structure.Builder INPUT = Structure.of("ListContributorInsightsInput");
  private static final Member<String> TABLE = INPUT.optional("TableName", Shape.tableName());
  private static final Member<String> AFTER = INPUT.optional("NextToken", Shape.string());
  private static final Member<Integer> MOST =
      INPUT.optional("MaxResults", Shape.integer(Integer.MIN_VALUE, LISTED_MAX));
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;

  ListContributorInsights(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "ListContributorInsights";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    @Nullable String name = request.get(TABLE);
    Collection<Table> asked =
        name == null ? tables.catalogue().tables() : List.of(tables.named(name));
    String after = request.get(AFTER, "");
    List<InsightsTarget> found =
        asked.stream()
            .flatMap(table -> InsightsTarget.on(table).stream())
            .filter(target -> target.place().compareTo(after) > 0)
            .sorted(Comparator.comparing(InsightsTarget::place))
            .toList();
    int most = request.get(MOST, LISTED_MAX);
    int limit = most < 1 ? LISTED_MAX : most;
    JsonOut out = JsonOut.start().array("ContributorInsightsSummaries");
    found.stream()
        .limit(limit)
        .forEach(target ->
            target
                .write(out.object())
                .string("ContributorInsightsStatus", "ENABLED")
                .string(
                    "ContributorInsightsMode",
                    InsightsTarget.mode(Objects.requireNonNull(target.insights())))
                .end());
    out.endArray();
    if (found.size() > limit) {
      out.string("NextToken", found.get(limit - 1).place());
    }
    return Response.ok(out);
  }
}
