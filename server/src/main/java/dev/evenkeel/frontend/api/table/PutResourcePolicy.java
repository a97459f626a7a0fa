package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;

/// Sets the resource policy of a table or stream, replacing any existing one.
final class PutResourcePolicy implements Operation.WithCaller {
  private static final Structure.Builder INPUT = Structure.of("PutResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<String> POLICY = INPUT.required("Policy", Shape.string());
  private static final Member<String> EXPECTED =
      INPUT.optional("ExpectedRevisionId", PolicyRules.REVISION_ID);

  private static final Member<Boolean> CONFIRMS_LOCKOUT =
      INPUT.optional("ConfirmRemoveSelfResourceAccess", Shape.bool());

  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;
  private final PolicyRules rules;

  PutResourcePolicy(MetadataStore store, PolicyRules rules) {
    this.store = store;
    this.rules = rules;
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
  public Response run(Members request, Caller caller) {
    Arns.TableOrStream target = store.parse(request.need(ARN));
    return PolicyRules.revision(
        store
            .change(
                target,
                (table, before) -> {
                  TableStates.checkNotDeleted(table);
                  PolicyRules.checkExpected(request, EXPECTED, target, before.policy());
                  ResourceMetadata next =
                      before.withPolicy(
                          rules.written(
                              request.need(POLICY),
                              target.stream() != null,
                              before.policy(),
                              store.clock().wallMillis()));
                  if (!request.get(CONFIRMS_LOCKOUT, false)) {
                    rules.checkNoLockout(
                        caller.origin(), store.with(table, target.stream(), next), target.stream());
                  }
                  return next;
                })
            .policy());
  }
}
