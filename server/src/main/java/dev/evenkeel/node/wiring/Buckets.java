package dev.evenkeel.node.wiring;

import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.BucketSettings;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.runtime.DirectoryBucket;
import dev.evenkeel.platform.runtime.RemoteBucket;
import dev.evenkeel.platform.task.Lifecycle;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Opens the buckets that the settings allow for exports and imports.
public final class Buckets {
  private Buckets() {}

  /// @param lifecycle takes ownership of the connections
  public static Bucket.Resolver open(BucketSettings settings, Lifecycle lifecycle) {
    @Nullable Path anyIn = settings.anyIn();
    if (anyIn != null) {
      // The API accepts only names that are a single part of a path.
      return name -> new DirectoryBucket(anyIn.resolve(name));
    }
    Map<String, Bucket> buckets = new HashMap<>();
    settings
        .allowed()
        .forEach((name, location) -> {
          switch (location) {
            case ArchiveLocation.Directory(var path) ->
                buckets.put(name, new DirectoryBucket(path));
            case ArchiveLocation.Bucket(_, _, var endpoint) ->
                buckets.put(name, lifecycle.add(new RemoteBucket(name, endpoint)));
            case ArchiveLocation.None _, ArchiveLocation.Memory _ -> {}
          }
        });
    return buckets::get;
  }
}
