package dev.evenkeel.frontend.auth;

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
  private static final int CACHED_MAX = 10_000;

  private final Cache<CacheKey, SecretKeySpec> cache =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).executor(Runnable::run).build();

  /// Includes the whole access key, so that an ID added again with a new secret gets a new entry.
  private record CacheKey(AccessKey key, String date, Scope scope) {}

  /// @param date `yyyyMMdd`
  SecretKeySpec of(AccessKey key, String date, Scope scope) {
    CacheKey cacheKey = new CacheKey(key, date, scope);
    SecretKeySpec signingKey = cache.getIfPresent(cacheKey);
    if (signingKey == null) {
      signingKey = derive(key.secret(), date, scope);
      cache.put(cacheKey, signingKey);
    }
    return signingKey;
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
