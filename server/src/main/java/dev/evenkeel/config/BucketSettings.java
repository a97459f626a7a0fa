package dev.evenkeel.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The buckets that exports and imports may use.
///
/// @param allowed where each bucket is: a directory, or a bucket of the same name
/// @param anyIn the directory with a subdirectory for every possible bucket; null if only the
///   listed buckets are allowed
public record BucketSettings(Map<String, ArchiveLocation> allowed, @Nullable Path anyIn) {
  /// The subdirectory of a single-process cluster's data directory that holds its default buckets.
  public static final String DIRECTORY = "buckets";

  /// Returns a place through which requests could read or overwrite the given location, or null if
  /// there is none.
  static @Nullable String exposing(Map<String, ArchiveLocation> places, ArchiveLocation secret) {
    for (Map.Entry<String, ArchiveLocation> bucket : places.entrySet()) {
      boolean overlaps =
          switch (secret) {
            case ArchiveLocation.Bucket(var name, _, _) -> name.equals(bucket.getKey());
            case ArchiveLocation.Directory(var path) ->
                bucket.getValue() instanceof ArchiveLocation.Directory(var own)
                    && (resolved(own).startsWith(resolved(path))
                        || resolved(path).startsWith(resolved(own)));
            default -> false;
          };
      if (overlaps) {
        return bucket.getKey();
      }
    }
    return null;
  }

  /// Resolves the symbolic links in the part of a path that exists.
  private static Path resolved(Path path) {
    Path absolute = path.toAbsolutePath().normalize();
    try {
      return absolute.toRealPath();
    } catch (IOException _) {
      @Nullable Path parent = absolute.getParent();
      return parent == null ? absolute : resolved(parent).resolve(parent.relativize(absolute));
    }
  }
}
