package dev.evenkeel.frontend.auth;

import java.nio.charset.StandardCharsets;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Derives the signing keys of one access key. A client uses the same one all day, so the latest is
/// kept. Thread-safe.
///
/// Source: [Calculate the
/// signature](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html#calculate-signature)
public final class SigningKeys {
  /// Some services accept any region, and a caller could fill that name with kilobytes.
  private static final int KEPT_REGION_CHARS_MAX = 64;

  private final String secret;
  private volatile @Nullable Derived latest;

  private record Derived(String date, Scope scope, SecretKeySpec key) {}

  SigningKeys(String secret) {
    this.secret = secret;
  }

  /// @param date `yyyyMMdd`
  SecretKeySpec of(String date, Scope scope) {
    @Nullable Derived known = latest;
    if (known != null && known.date.equals(date) && known.scope.equals(scope)) {
      return known.key;
    }
    SecretKeySpec key = derive(secret, date, scope);
    if (scope.region().length() <= KEPT_REGION_CHARS_MAX) {
      latest = new Derived(date, scope, key);
    }
    return key;
  }

  static SecretKeySpec derive(String secret, String date, Scope scope) {
    Digests digests = Digests.forCurrentThread();
    SecretKeySpec key = Digests.key(("AWS4" + secret).getBytes(StandardCharsets.UTF_8));
    for (String step : new String[] {date, scope.region(), scope.service(), Scope.TERMINATOR}) {
      key = Digests.key(digests.hmac(key, step));
    }
    return key;
  }
}
