package dev.evenkeel.config;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The buckets that exports and imports may use.
///
/// @param allowed where each bucket is: a directory, or a bucket of the same name
/// @param anyIn the directory with a subdirectory for every possible bucket; null if only the
///   listed buckets are allowed
public record BucketSettings(Map<String, ArchiveLocation> allowed, @Nullable Path anyIn) {
  /// The subdirectory of a single-process cluster's data directory that holds its default buckets.
  public static final String DIRECTORY = "buckets";

  private static final Pattern ENTRY =
      Pattern.compile("([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:=(file:.+))?");

  /// Parses the list. A bucket in S3 is returned without its endpoint.
  static Map<String, ArchiveLocation> parse(SettingValue list) throws CommandException {
    Map<String, ArchiveLocation> allowed = new TreeMap<>();
    for (String entry : list.value().split(",", -1)) {
      Matcher matcher = ENTRY.matcher(entry.strip());
      if (matcher.matches()) {
        allowed.put(
            matcher.group(1),
            matcher.group(2) == null
                ? new ArchiveLocation.Bucket(matcher.group(1), "", null)
                : ArchiveSetting.location(new SettingValue(list.source(), matcher.group(2))));
      } else if (!entry.isBlank()) {
        throw CommandException.usage(
            list.source() + ": '" + entry + "' is neither a bucket name nor NAME=file:/path");
      }
    }
    return allowed;
  }

  /// @param endpoint null for AWS S3
  static BucketSettings of(Map<String, ArchiveLocation> listed, @Nullable URI endpoint) {
    Map<String, ArchiveLocation> allowed = new TreeMap<>(listed);
    allowed.replaceAll((name, location) ->
        location instanceof ArchiveLocation.Bucket
            ? new ArchiveLocation.Bucket(name, "", endpoint)
            : location);
    return new BucketSettings(allowed, null);
  }

  /// Returns a bucket through which requests could read or overwrite the given location, or null if
  /// there is none.
  @Nullable String exposing(ArchiveLocation secret) {
    for (Map.Entry<String, ArchiveLocation> bucket : allowed.entrySet()) {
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
