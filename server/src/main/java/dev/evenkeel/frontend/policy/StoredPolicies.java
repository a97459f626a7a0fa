package dev.evenkeel.frontend.policy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.memory.HeapCache;
import java.util.Map;

/// Caches the parsed form of documents that were validated before they were stored. Thread-safe.
public final class StoredPolicies {
  private record Document(String text, Policy.Type type, Map<String, String> principalIds)
      implements HeapCache.Key<Policy> {
    @Override
    public long heapBytes(Policy policy) {
      return policy.heapBytes();
    }
  }

  private final HeapCache cache;

  public StoredPolicies(HeapCache cache) {
    this.cache = cache;
  }

  public Policy identity(String document) {
    return of(document, Policy.Type.IDENTITY, Map.of());
  }

  /// @param principalIds see [Policy#boundTo]
  public Policy of(String document, Policy.Type type, Map<String, String> principalIds) {
    return cache.get(new Document(document, type, principalIds), StoredPolicies::parse);
  }

  private static Policy parse(Document document) {
    try {
      return Policy.parseStored(document.text, document.type).boundTo(document.principalIds);
    } catch (InvalidPolicyException e) {
      throw ApiException.internal("a stored policy cannot be enforced: " + e.reason());
    }
  }
}
