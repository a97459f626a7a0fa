package dev.evenkeel.platform.environment;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bucket of users' objects, for exports and imports. Unlike in an [ObjectStore], keys are
/// arbitrary and objects may be of any size. Thread-safe; all methods block.
public interface Bucket {
  record Entry(String key, long bytes) {}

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

  InputStream open(String key) throws IOException;

  /// Stores an object atomically and durably, and returns its entity tag.
  String put(String key, byte[] content) throws IOException;
}
