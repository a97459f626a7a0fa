package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Returns the resource policy of a table or stream.
final class GetResourcePolicy implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("GetResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;

  GetResourcePolicy(MetadataStore store) {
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
    String arn = request.need(ARN);
    @Nullable ResourcePolicy policy = store.get(store.parse(arn)).policy();
    if (policy == null) {
      throw PolicyRules.notFound(arn);
    }
    return Response.ok(
        JsonOut.start()
            .string("Policy", policy.document())
            .string("RevisionId", PolicyRules.revisionId(policy)));
  }
}
