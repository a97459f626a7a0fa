package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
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
  private static final Member<Integer> MAX_RESULTS =
      INPUT.optional("MaxResults", Shape.integer(Integer.MIN_VALUE, LISTED_MAX));
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;

  ListContributorInsights(TableResolver tables) {
    this.tables = tables;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    // As on AWS, a grant on the named table alone is not enough.
    needs.listing(null, "");
  }

  @Override
  public Response run(Members request) {
    @Nullable String name = request.get(TABLE);
    Collection<Table> requested =
        name == null ? tables.catalogue().tables() : List.of(tables.named(name));
    String after = request.get(AFTER, "");
    List<InsightsTarget> found =
        requested.stream()
            .flatMap(table -> InsightsTarget.enabledIn(table).stream())
            .filter(target -> target.sortKey().compareTo(after) > 0)
            .sorted(Comparator.comparing(InsightsTarget::sortKey))
            .toList();
    int maxResults = request.get(MAX_RESULTS, LISTED_MAX);
    int limit = maxResults < 1 ? LISTED_MAX : maxResults;
    JsonOut out = JsonOut.start().array("ContributorInsightsSummaries");
    found.stream()
        .limit(limit)
        .forEach(target ->
            target
                .write(out.object())
                .string("ContributorInsightsStatus", target.status())
                .string(
                    "ContributorInsightsMode",
                    InsightsTarget.mode(Objects.requireNonNull(target.insights())))
                .end());
    out.endArray();
    if (found.size() > limit) {
      out.string("NextToken", found.get(limit - 1).sortKey());
    }
    return Response.ok(out);
  }
}
