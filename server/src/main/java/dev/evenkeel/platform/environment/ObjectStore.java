package dev.evenkeel.platform.environment;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores named objects outside the cluster's disks, for the archive. Thread-safe; all methods
/// block.
///
/// Names consist of lowercase letters, digits, dashes and slashes. Once a put returns, the object
/// is visible to every process.
public interface ObjectStore {
  /// The maximum number of names that one list call returns.
  int LISTED_MAX = 1_000;

  /// Stores an object atomically, replacing any object with the same name. It is durable on return.
  ///
  /// @throws StoreFullException if there is no space
  void put(String name, byte[] content) throws IOException;

  /// Returns an object's content, or null if it does not exist.
  byte @Nullable [] get(String name) throws IOException;

  /// Returns at least the first bytes of an object, or all if it is shorter. Returns none if it
  /// does not exist.
  default byte[] start(String name, int bytes) throws IOException {
    return Objects.requireNonNullElse(get(name), new byte[0]);
  }

  /// Lists up to [#LISTED_MAX] object names in lexicographic order. A shorter list is the last one.
  ///
  /// @param prefix the prefix to list recursively; must end with a slash
  /// @param after only names greater than this string are returned; empty to start at the beginning
  List<String> list(String prefix, String after) throws IOException;

  /// Deletes objects, ignoring those that do not exist.
  void delete(List<String> names) throws IOException;

  /// Deletes every object under a prefix.
  ///
  /// @param prefix a prefix that ends with a slash, such as `backups/17/`
  void deleteAll(String prefix) throws IOException;
}
