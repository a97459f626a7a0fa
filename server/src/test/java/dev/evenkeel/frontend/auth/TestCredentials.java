package dev.evenkeel.frontend.auth;

import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Adapts plain access keys to the authenticators.
public final class TestCredentials {
  public static final Authenticator ANY_CALLER = (_, _) -> Principal.ANONYMOUS_ROOT;

  private TestCredentials() {}

  /// Treats every key as a root key.
  public static Credential.Source of(Function<String, @Nullable AccessKey> keys) {
    return (id, _) ->
        Optional.ofNullable(keys.apply(id))
            .map(key -> new Credential(key, Principal.root(id)))
            .orElse(null);
  }

  public static Sessions sessions(
      Function<String, @Nullable AccessKey> keys, BooleanSupplier isRequired, Clock clock) {
    return new Sessions(of(keys), Sessions.Revocations.NONE, isRequired, clock);
  }
}
