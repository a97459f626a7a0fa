package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;

/// Sets a table's resource policy, replacing any existing one.
final class PutResourcePolicy implements Operation.WithCaller {
  private static final Structure.Builder INPUT = Structure.of("PutResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<String> POLICY = INPUT.required("Policy", Shape.string());
  private static final Member<String> EXPECTED =
      INPUT.optional("ExpectedRevisionId", PolicyRules.REVISION_ID);

  private static final Member<Boolean> CONFIRMS_LOCKOUT =
      INPUT.optional("ConfirmRemoveSelfResourceAccess", Shape.bool());

  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;
  private final PolicyRules rules;
  private final Clock clock;

  PutResourcePolicy(TableResolver tables, PolicyRules rules, Clock clock) {
    this.tables = tables;
    this.rules = rules;
    this.clock = clock;
  }

  @Override
  public String name() {
    return "PutResourcePolicy";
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
  public Response run(Members request, Caller caller) {
    String name = tables.arns().resource(request.need(ARN));
    return PolicyRules.revision(
        tables
            .change(
                name,
                table -> {
                  TableStates.checkNotDeleted(table);
                  PolicyRules.checkExpected(request, EXPECTED, table);
                  Table next =
                      table.withPolicy(
                          rules.written(request.need(POLICY), table.policy(), clock.wallMillis()));
                  if (!request.get(CONFIRMS_LOCKOUT, false)) {
                    rules.checkNoLockout(caller.origin(), next);
                  }
                  return next;
                })
            .policy());
  }
}
