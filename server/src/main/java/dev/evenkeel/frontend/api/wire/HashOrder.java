package dev.evenkeel.frontend.api.wire;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lists names in the order of AWS's error messages, which print a Java `HashSet`.
public final class HashOrder {
  private HashOrder() {}

  /// Returns the distinct names in the order of the smallest such set that holds them.
  public static List<String> of(Collection<String> names) {
    Set<String> set = HashSet.newHashSet(names.size());
    set.addAll(names);
    return List.copyOf(set);
  }
}
