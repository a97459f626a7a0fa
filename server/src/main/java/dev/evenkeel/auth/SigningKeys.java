package dev.evenkeel.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import javax.crypto.spec.SecretKeySpec;

/// Derives signing keys from secrets. A signing key is valid for one access key and one day, so
/// recently used ones are cached.
///
/// Source: [Calculate the
/// signature](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html#calculate-signature)
final class SigningKeys {
  /// Each cache entry takes about 200 bytes.
  private static final int KEPT_MAX = 10_000;

  private final Scope scope;
  private final Cache<DayOfKey, SecretKeySpec> kept =
      Caffeine.newBuilder().maximumSize(KEPT_MAX).executor(Runnable::run).build();

  /// Includes the whole access key, so that an ID added again with a new secret gets a new entry.
  private record DayOfKey(AccessKey key, String date) {}

  SigningKeys(Scope scope) {
    this.scope = scope;
  }

  /// @param date `yyyyMMdd`
  SecretKeySpec of(AccessKey key, String date) {
    DayOfKey day = new DayOfKey(key, date);
    SecretKeySpec signingKey = kept.getIfPresent(day);
    if (signingKey == null) {
      signingKey = derive(key.secret(), date, scope);
      kept.put(day, signingKey);
    }
    return signingKey;
  }

  static SecretKeySpec derive(String secret, String date, Scope scope) {
    Digests digests = Digests.ofThread();
    SecretKeySpec key = Digests.key(("AWS4" + secret).getBytes(StandardCharsets.UTF_8));
    for (String step : new String[] {date, scope.region(), scope.service(), Scope.TERMINATOR}) {
      key = Digests.key(digests.hmac(key, step));
    }
    return key;
  }
}
