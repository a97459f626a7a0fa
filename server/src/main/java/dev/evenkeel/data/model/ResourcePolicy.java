package dev.evenkeel.data.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The resource-based policy of a table or stream.
///
/// @param document the JSON policy document, as the API returns it
/// @param revision increases with each new policy for the resource
/// @param principalIds the unique IDs of the users and roles that the document names, by ARN. Null
///   if the policy was stored before policies were enforced; such a policy has no effect.
public record ResourcePolicy(
    String document, long revision, @Nullable Map<String, String> principalIds) {
  public boolean isEnforced() {
    return principalIds != null;
  }
}
