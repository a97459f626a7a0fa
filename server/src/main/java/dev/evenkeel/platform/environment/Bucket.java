package dev.evenkeel.platform.environment;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bucket of users' objects, for exports and imports. Unlike in an [ObjectStore], keys are
/// arbitrary and objects may be of any size. Thread-safe; all methods block.
public interface Bucket {
  /// @param version changes whenever the object is replaced; empty in a listing that release 0.6.0
  ///   stored
  record Entry(String key, long bytes, String version) {
    /// Whether the bucket's current entry still describes this object.
    public boolean matches(@Nullable Entry current) {
      return current != null
          && current.bytes == bytes
          && (version.isEmpty() || version.equals(current.version));
    }

    public RejectedException changed() {
      return new RejectedException(
          "S3ObjectChanged", "The object " + key + " was changed or deleted during the operation");
    }
  }

  /// Finds the buckets that the operator has allowed.
  @FunctionalInterface
  interface Resolver {
    Resolver NONE = _ -> null;

    /// Returns null if the bucket is not allowed. Does not block.
    @Nullable Bucket find(String name);
  }

  /// A failure that a retry will not resolve.
  final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;
    private final String code;

    /// @param code the failure code in DynamoDB's API, such as `S3NoSuchBucket`
    public RejectedException(String code, String message) {
      super(message);
      this.code = code;
    }

    public String code() {
      return code;
    }
  }

  /// Returns up to `max` objects whose keys start with a prefix, in any order.
  List<Entry> list(String prefix, int max) throws IOException;

  /// Opens a listed object. Closing the stream does not read the rest.
  ///
  /// @throws RejectedException here or from the stream, instead of bytes of another version
  InputStream open(Entry object) throws IOException;

  /// Stores an object atomically and durably, and returns its entity tag.
  String put(String key, byte[] content) throws IOException;
}
