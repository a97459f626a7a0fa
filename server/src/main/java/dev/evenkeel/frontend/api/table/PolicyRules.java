package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.frontend.policy.Policy;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Validation shared by the resource policy operations.
public record PolicyRules(Authorizer authorizer) {
  static final Shape<String> REVISION_ID = Shape.string(1, 255);

  /// The expected revision of a resource without a policy.
  private static final String NO_POLICY = "NO_POLICY";

  private static final String NOT_FOUND =
      "Resource-based policy not found for the provided ResourceArn: ";

  /// Validates a policy document and returns the policy to store.
  ///
  /// @param before the policy being replaced, which is kept if it is equivalent
  /// @throws ApiException a ValidationException if the document is invalid or cannot be enforced
  ResourcePolicy written(
      String text, boolean isOfStream, @Nullable ResourcePolicy before, long nowMillis) {
    String document = PolicyDocument.canonical(text);
    PolicyDocument.checkActions(document, isOfStream);
    Policy parsed = PolicyDocument.parse(document);
    Map<String, String> ids = authorizer.principalIds(parsed);
    if (before != null && before.equals(new ResourcePolicy(document, before.revision(), ids))) {
      return before;
    }
    Optional<String> defect = authorizer.defect(parsed);
    if (defect.isPresent()) {
      throw PolicyDocument.malformed(defect.get());
    }
    long revision = before == null ? nowMillis : Math.max(nowMillis, before.revision() + 1);
    return new ResourcePolicy(document, revision, ids);
  }

  /// Rejects a new policy that its author could not replace.
  ///
  /// @param stream the label of the stream that has the policy, or null if the table has it
  void checkNoLockout(Origin origin, Table next, @Nullable String stream) {
    String action = "dynamodb:PutResourcePolicy";
    Consumer<Access> check =
        access -> {
          if (!Decision.of(origin.principal(), access).isAllowed()) {
            ApiException denial =
                ApiException.of(
                    ApiException.Kind.ACCESS_DENIED,
                    "The new resource policy will not allow you to update the resource policy in the future.");
            authorizer.audit().denial(origin, action, access.resource(), denial);
            throw denial;
          }
        };
    Needs needs = authorizer.needs(origin, action, check);
    if (stream == null) {
      needs.table(action, next, null, Needs.Keys.NONE);
    } else {
      needs.stream(next, stream, Needs.Keys.NONE);
    }
  }

  /// Checks the request's expected revision against the current policy.
  static void checkExpected(
      Members request,
      Member<String> parameter,
      Arns.TableOrStream target,
      @Nullable ResourcePolicy policy) {
    @Nullable String expected = request.get(parameter);

    if (expected == null || expected.equals(policy == null ? NO_POLICY : revisionId(policy))) {
      return;
    }
    String name = target.stream() == null ? "table " + target.table() : "stream " + target.stream();

    throw notFound(
        "Requested update for policy with revision id "
            + expected
            + ", but "
            + (policy == null
                ? name + " has no associated policy."
                : "the policy associated to target "
                    + name
                    + " has revision id "
                    + revisionId(policy)
                    + "."));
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
