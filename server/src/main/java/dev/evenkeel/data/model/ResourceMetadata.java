package dev.evenkeel.data.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The tags and the resource policy of a table or stream.
public record ResourceMetadata(SortedMap<String, String> tags, @Nullable ResourcePolicy policy) {
  public static final ResourceMetadata NONE = new ResourceMetadata(new TreeMap<>(), null);

  public ResourceMetadata {
    tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
  }

  public ResourceMetadata withTags(SortedMap<String, String> next) {
    return new ResourceMetadata(next, policy);
  }

  public ResourceMetadata withPolicy(@Nullable ResourcePolicy next) {
    return new ResourceMetadata(tags, next);
  }
}
