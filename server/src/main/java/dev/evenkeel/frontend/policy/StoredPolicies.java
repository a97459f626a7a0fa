package dev.evenkeel.frontend.policy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.evenkeel.data.model.ApiException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches the parsed form of documents that were validated before they were stored. Thread-safe.
public final class StoredPolicies {
  /// The total length of the cached documents. Parsed, they take about ten bytes per character.
  private static final long CHARS_MAX = 4 << 20;

  private record Key(String document, Policy.Type type, Map<String, String> principalIds) {}

  private final Cache<Key, Policy> cache =
      Caffeine.newBuilder()
          .maximumWeight(CHARS_MAX)
          .<Key, Policy>weigher((key, _) -> key.document.length())
          .executor(Runnable::run)
          .build();

  public Policy identity(String document) {
    return of(document, Policy.Type.IDENTITY, Map.of());
  }

  /// @param principalIds see [Policy#boundTo]
  public Policy of(String document, Policy.Type type, Map<String, String> principalIds) {
    Key key = new Key(document, type, principalIds);
    @Nullable Policy policy = cache.getIfPresent(key);
    if (policy == null) {
      try {
        policy = Policy.parse(document, type).boundTo(principalIds);
      } catch (InvalidPolicyException e) {
        throw ApiException.internal("a stored policy cannot be enforced: " + e.reason());
      }
      cache.put(key, policy);
    }
    return policy;
  }
}
