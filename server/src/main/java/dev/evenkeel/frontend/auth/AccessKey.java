package dev.evenkeel.frontend.auth;

import dev.evenkeel.frontend.policy.BuiltInPolicy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An access key: a public ID and a secret.
///
/// @param created when the key was added, truncated to seconds
/// @param grant the restriction of a key in the key file; null for a root key
public record AccessKey(String id, String secret, Instant created, @Nullable Grant grant) {
  /// The permissions of a restricted key.
  ///
  /// @param policy the name of a built-in policy
  /// @param tables the tables to which the policy is restricted, or none
  public record Grant(String policy, List<String> tables) {
    public static final Grant MONITORING =
        new Grant(BuiltInPolicy.MONITORING.policyName(), List.of());

    /// Parses the result of [#toString].
    static Grant parse(String text) {
      List<String> parts = List.of(text.split(",", -1));
      return new Grant(parts.getFirst(), parts.subList(1, parts.size()));
    }

    /// @throws IllegalArgumentException with a message for the operator if the grant is invalid
    public void validate() {
      String _ = document();
    }

    public String document() {
      return BuiltInPolicy.named(policy)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "unknown policy '"
                      + policy
                      + "'; use administrator, operator, read-write, read-only or monitoring"))
          .document(tables);
    }

    @Override
    public String toString() {
      return tables.isEmpty() ? policy : policy + "," + String.join(",", tables);
    }
  }

  public AccessKey(String id, String secret, Instant created) {
    this(id, secret, created, null);
  }

  /// Omits the secret.
  @Override
  public String toString() {
    return "AccessKey[" + id + ", created " + created + "]";
  }
}
