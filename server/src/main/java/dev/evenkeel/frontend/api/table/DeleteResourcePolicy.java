package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Deletes a table's resource policy and returns its revision ID. Does nothing if the table has no
/// policy.
final class DeleteResourcePolicy implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DeleteResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<String> EXPECTED =
      INPUT.optional("ExpectedRevisionId", PolicyRules.REVISION_ID);
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;

  DeleteResourcePolicy(TableResolver tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "DeleteResourcePolicy";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(ARN));
  }

  @Override
  public Response run(Members request) {
    String name = tables.arns().resource(request.need(ARN));
    AtomicReference<@Nullable ResourcePolicy> deleted = new AtomicReference<>();
    tables.change(
        name,
        table -> {
          TableStates.checkNotDeleted(table);
          PolicyRules.checkExpected(request, EXPECTED, table);
          deleted.set(table.policy());
          return table.withPolicy(null);
        });
    return PolicyRules.revision(deleted.get());
  }
}
