package dev.evenkeel.frontend.api;

import org.jspecify.annotations.Nullable;

/// What the caller of an authorized request may do besides. An operation uses this to leave out a
/// part of its work or of its response.
@FunctionalInterface
public interface Permissions {
  /// See [Authorizer#allows].
  boolean allows(String action, @Nullable String table);

  /// Whether an admin response may contain the keys of items.
  ///
  /// @param table null if the keys may belong to any table
  default boolean allowsKeysOf(@Nullable String table) {
    return allows("evenkeel:ListHotKeys", table);
  }
}
