package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.Partition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Redirects requests from a split partition to the child that now holds their data.
final class SplitRedirects {
  private SplitRedirects() {}

  /// Returns the group that currently stores a key.
  ///
  /// @param group a group that stored the key at some point
  /// @param key the stored key
  static long group(ReplicaLocator replicas, long group, byte[] key) {
    long current = group;
    List<Partition> children = replicas.children(current);
    while (!children.isEmpty()) {
      current = find(children, key).group();
      children = replicas.children(current);
    }
    return current;
  }

  private static Partition find(List<Partition> children, byte[] key) {
    return children.stream()
        .filter(child -> PartitionKeys.isIn(child, key))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no child of the split contains the key"));
  }

  /// Whether a split parent still serves this request itself.
  static boolean isServedByParent(Request request) {
    return request instanceof Request.ReadChanges
        || request instanceof Request.Describe
        || request instanceof Request.Split;
  }

  /// Retargets the request at the child that now holds its data. Returns null if the request spans
  /// several children or is specific to the parent group, in which case the caller must route it
  /// again.
  static @Nullable Request redirected(Request request, List<Partition> children) {
    return switch (request) {
      case Request.Write(_, var write) ->
          new Request.Write(find(children, write.storedKey()).group(), write);
      case Request.Read(_, var key, var consistent) -> {
        Partition child = only(children, List.of(key));
        yield child == null ? null : new Request.Read(child.group(), key, consistent);
      }
      case Request.BatchWrite(_, var writes, boolean loads) -> {
        Partition child = only(children, writes.stream().map(ItemWrite::storedKey).toList());
        yield child == null ? null : new Request.BatchWrite(child.group(), writes, loads);
      }
      case Request.Transact(_, var mark, var actions) -> {
        Partition child =
            only(children, actions.stream().map(action -> action.write().storedKey()).toList());
        yield child == null || mark != null
            ? null
            : new Request.Transact(child.group(), null, actions);
      }
      case Request.ReadPage(_, var page, var consistent) ->
          children.stream()
              .filter(child -> PartitionKeys.isIn(child, page.range()))
              .findFirst()
              .map(child -> new Request.ReadPage(child.group(), page, consistent))
              .orElse(null);
      default -> null;
    };
  }

  private static @Nullable Partition only(List<Partition> children, List<byte[]> keys) {
    return children.stream()
        .filter(child -> keys.stream().allMatch(key -> PartitionKeys.isIn(child, key)))
        .findFirst()
        .orElse(null);
  }
}
