package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.policy.Context;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists the bulk puts, newest first.
record ListBulkOperations(TransferStore transfers) implements Operation.Blocking {
  private static final int PAGE_DEFAULT = 10;
  private static final Structure.Builder INPUT = Structure.of("ListBulkOperationsInput");
  private static final Member<Integer> LIMIT = INPUT.optional("MaxResults", Shape.integer(1, 25));
  private static final Member<String> TOKEN = INPUT.optional("NextToken", Shape.string());
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource("dynamodb", BulkOperations.ALL, Context.EMPTY);
  }

  @Override
  public Response run(Members request) {
    @Nullable String after = request.get(TOKEN);
    if (after != null && !after.matches(TransferRequests.ID)) {
      throw TransferRequests.invalidNextToken(after);
    }
    List<Transfer> rest =
        transfers.all().reversed().stream()
            .filter(each -> each.isBulkPut() && (after == null || each.id().compareTo(after) < 0))
            .toList();
    List<Transfer> page = rest.subList(0, Math.min(rest.size(), request.get(LIMIT, PAGE_DEFAULT)));
    JsonOut out = JsonOut.start().array("BulkOperationsSummaryList");
    page.forEach(each -> BulkOperations.summarize(each, out.object()).end());
    return Response.ok(
        out.endArray().string("NextToken", page.size() < rest.size() ? page.getLast().id() : null));
  }
}
