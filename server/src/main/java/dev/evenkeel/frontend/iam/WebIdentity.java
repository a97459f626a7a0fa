package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.SessionTag;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The holder of a verified OpenID Connect token.
///
/// @param audience the first of the provider's client IDs that the token is for
record WebIdentity(IamEntity provider, String subject, String audience, List<SessionTag> tags) {
  /// Returns the condition keys by name.
  Map<String, String> claims() {
    Map<String, String> claims = new TreeMap<>();
    claims.put(provider.name() + ":sub", subject);
    claims.put(provider.name() + ":aud", audience);
    return claims;
  }

  Principal principal() {
    Context context = Context.EMPTY.withNamed(ConditionKey.Kind.CLAIM, claims());
    return new Principal(Arns.of(provider), "", "", List.of(), context);
  }
}
