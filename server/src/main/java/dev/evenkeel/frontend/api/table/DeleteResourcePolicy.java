package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Deletes the resource policy of a table or stream and returns its revision ID. Does nothing if
/// there is no policy.
final class DeleteResourcePolicy implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DeleteResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<String> EXPECTED =
      INPUT.optional("ExpectedRevisionId", PolicyRules.REVISION_ID);
  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;

  DeleteResourcePolicy(MetadataStore store) {
    this.store = store;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.tableOrStream(request.need(ARN), Needs.Keys.NONE);
  }

  @Override
  public Response run(Members request) {
    Arns.TableOrStream target = store.parse(request.need(ARN));
    AtomicReference<@Nullable ResourcePolicy> deleted = new AtomicReference<>();
    store.change(
        target,
        (table, before) -> {
          TableStates.checkNotDeleted(table);
          PolicyRules.checkExpected(request, EXPECTED, target, before.policy());
          deleted.set(before.policy());
          return before.withPolicy(null);
        });
    return PolicyRules.revision(deleted.get());
  }
}
