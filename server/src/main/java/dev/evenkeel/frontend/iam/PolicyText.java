package dev.evenkeel.frontend.iam;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// A validated policy document from a request.
///
/// @param document without whitespace between tokens
record PolicyText(String document, Policy policy) {
  static final int MANAGED_CHARS_MAX = 6_144;
  static final int USER_INLINE_CHARS_MAX = 2_048;
  static final int ROLE_INLINE_CHARS_MAX = 10_240;
  static final int TRUST_CHARS_MAX = 2_048;

  static PolicyText read(
      Form form, String parameter, Policy.Type type, int charsMax, Entities entities) {
    String given = form.required(parameter, Form.DOCUMENT);
    try {
      String document = JsonTree.write(JsonTree.read(given));
      // Padding must not keep the document out of the audit log.
      form.accepted().put(parameter, document);
      // Before the policy is parsed, which costs more.
      Entities.checkQuota(document.length(), charsMax, "PolicySize");
      Policy policy = Policy.parse(document, type);
      Optional<String> defect = entities.defect(policy);
      if (defect.isPresent()) {
        throw malformed(defect.get());
      }
      return new PolicyText(document, policy);
    } catch (JacksonException _) {
      throw malformed("This policy contains invalid Json");
    } catch (InvalidPolicyException e) {
      throw malformed(e.reason());
    }
  }

  private static ApiException malformed(String reason) {
    return ApiException.of(ApiException.Kind.MALFORMED_POLICY_DOCUMENT, reason);
  }
}
