package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.frontend.api.wire.JsonTree;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// A validated policy document from a request.
///
/// @param document without whitespace between tokens
record PolicyText(String document, Policy policy) {
  private static final System.Logger LOG = System.getLogger(PolicyText.class.getName());

  static final int MANAGED_CHARS_MAX = 6_144;
  static final int USER_INLINE_CHARS_MAX = 2_048;
  static final int ROLE_INLINE_CHARS_MAX = 10_240;
  static final int TRUST_CHARS_MAX = 2_048;

  static PolicyText read(
      Form form, String parameter, Policy.Type type, int charsMax, ClusterVersion version) {
    String given = form.required(parameter, Form.DOCUMENT);
    try {
      String document = JsonTree.write(JsonTree.read(given));
      // Padding must not keep the document out of the audit log.
      form.accepted().put(parameter, document);
      // Before the policy is parsed, which costs more.
      Entities.checkQuota(document.length(), charsMax, "PolicySize");
      Policy policy = Policy.parse(document, type);
      if (policy.usesExtendedKeys()) {
        version.require(Feature.EXTENDED_POLICIES);
      }
      Optional<String> openTrust = policy.openTrust();
      if (openTrust.isPresent()) {
        throw malformed(openTrust.get());
      }
      policy
          .warnings()
          .forEach(warning ->
              LOG.log(
                  System.Logger.Level.WARNING, "the policy for " + owner(form) + ": " + warning));
      return new PolicyText(document, policy);
    } catch (JacksonException _) {
      throw malformed("This policy contains invalid Json");
    } catch (InvalidPolicyException e) {
      throw malformed(e.reason());
    }
  }

  /// Returns the names that the request has given so far.
  private static List<String> owner(Form form) {
    return form.accepted().entrySet().stream()
        .filter(each -> each.getKey().matches(".*(Name|Arn)"))
        .map(Object::toString)
        .toList();
  }

  private static ApiException malformed(String reason) {
    return ApiException.of(ApiException.Kind.MALFORMED_POLICY_DOCUMENT, reason);
  }
}
