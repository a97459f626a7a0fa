package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.policy.Principal;

/// The only KMS operation. It describes the key that encrypted tables report. Terraform compares
/// each replica's key with this one, and recreates the replica if it cannot.
public record DescribeKey(Arns arns) implements Operation {
  private static final Structure.Builder INPUT = Structure.of("DescribeKeyRequest");
  private static final Member<String> KEY = INPUT.required("KeyId", Shape.string(1, 2_048));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public String service() {
    return "TrentService";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  /// Needs no permission, because the response follows from the region's name.
  @Override
  public void needs(Members request, Needs needs) {}

  @Override
  public void run(Members request, Reply reply) {
    reply.complete(() -> describe(request.need(KEY)));
  }

  private Response describe(String key) {
    if (!arns.isTableKey(key)) {
      throw ApiException.of(
          ApiException.Kind.KEY_NOT_FOUND,
          "Key '" + key + "' does not exist; the only key is " + Arns.TABLE_KEY_ALIAS);
    }
    return Response.ok(
        JsonOut.start()
            .object("KeyMetadata")
            .string("AWSAccountId", Principal.ACCOUNT)
            .string("KeyId", arns.tableKeyId())
            .string("Arn", arns.tableKey())
            .seconds("CreationDate", 0)
            .string("Description", "Placeholder: Evenkeel encrypts nothing with this key")
            .bool("Enabled", true)
            .string("KeyState", "Enabled")
            .string("KeyManager", "AWS")
            .string("KeySpec", "SYMMETRIC_DEFAULT")
            .string("KeyUsage", "ENCRYPT_DECRYPT")
            .string("Origin", "AWS_KMS")
            .bool("MultiRegion", false)
            .end());
  }
}
