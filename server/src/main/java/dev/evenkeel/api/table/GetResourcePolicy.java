package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ResourcePolicy;
import org.jspecify.annotations.Nullable;

/// Returns a table's resource policy.
final class GetResourcePolicy implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("GetResourcePolicyInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;

  GetResourcePolicy(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "GetResourcePolicy";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    String arn = request.need(ARN);
    @Nullable ResourcePolicy policy = tables.named(tables.arns().resource(arn)).policy();
    if (policy == null) {
      throw PolicyRules.notFound(arn);
    }
    return Response.ok(
        JsonOut.start()
            .string("Policy", policy.document())
            .string("RevisionId", PolicyRules.revisionId(policy)));
  }
}
