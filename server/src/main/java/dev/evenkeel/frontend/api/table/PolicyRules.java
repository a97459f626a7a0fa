package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Validation shared by the resource policy operations. Policies are stored but not enforced.
/// Without access keys, all requests are allowed. With access keys, a policy is rejected instead of
/// being silently ignored.
///
/// @param requiresAccessKey whether requests currently require an access key
record PolicyRules(BooleanSupplier requiresAccessKey) {
  static final Shape<String> REVISION_ID = Shape.string(1, 255);
  private static final String NOT_FOUND =
      "Resource-based policy not found for the provided ResourceArn: ";

  /// Validates a policy document and returns the policy to store.
  ///
  /// @param before the policy being replaced, which is kept if it is equivalent
  /// @throws ApiException a ValidationException if the document is invalid or access keys are in
  ///   use
  ResourcePolicy written(String text, @Nullable ResourcePolicy before, long nowMillis) {
    String document = PolicyDocument.canonical(text);
    if (requiresAccessKey.getAsBoolean()) {
      throw ApiException.notSupported("A resource policy combined with access keys");
    }
    if (before != null && before.document().equals(document)) {
      return before;
    }
    long revision = before == null ? nowMillis : Math.max(nowMillis, before.revision() + 1);
    return new ResourcePolicy(document, revision);
  }

  /// Checks the request's expected revision against the table's current policy.
  static void checkExpected(Members request, Member<String> parameter, Table table) {
    @Nullable String expected = request.get(parameter);
    @Nullable ResourcePolicy policy = table.policy();
    if (expected == null || (policy != null && expected.equals(revisionId(policy)))) {
      return;
    }
    throw notFound(
        "Requested update for policy with revision id "
            + expected
            + ", but "
            + (policy == null
                ? "table " + table.name() + " has no associated policy."
                : "the policy associated to target table "
                    + table.name()
                    + " has a different revision id."));
  }

  static ApiException notFound(String what) {
    return ApiException.of(ApiException.Kind.POLICY_NOT_FOUND, NOT_FOUND + what);
  }

  static String revisionId(ResourcePolicy policy) {
    return Long.toString(policy.revision());
  }

  /// Returns a response with the policy's revision ID, if there is a policy.
  static Response revision(@Nullable ResourcePolicy policy) {
    return Response.ok(
        JsonOut.start().string("RevisionId", policy == null ? null : revisionId(policy)));
  }
}
