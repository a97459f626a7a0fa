package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An in-memory copy of all IAM entities and console sign-outs. It follows the same changes as the
/// [Catalogue], so it costs no requests of its own, and it keeps its contents while the system
/// table is unavailable. Reads never block.
public final class IamView {
  private final ConcurrentSkipListMap<String, IamEntity> entities = new ConcurrentSkipListMap<>();
  private final Map<String, IamEntity> usersByAccessKey = new ConcurrentHashMap<>();
  private final Map<String, SignOuts> signOuts = new ConcurrentHashMap<>();
  private final AtomicLong generation = new AtomicLong();

  /// Returns a number that increases after each change to an entity.
  public long generation() {
    return generation.get();
  }

  public boolean isEmpty() {
    return entities.isEmpty();
  }

  /// @param name in any case
  public @Nullable IamEntity find(IamEntity.Kind kind, String name) {
    return entities.get(IamItem.key(kind, name));
  }

  /// Returns the entities of one kind, sorted by lowercase name.
  public Collection<IamEntity> all(IamEntity.Kind kind) {
    String prefix = IamItem.key(kind, "");
    return entities.subMap(prefix, prefix + Character.MAX_VALUE).values();
  }

  /// Returns the user that has the access key, or null.
  public @Nullable IamEntity owner(String accessKey) {
    return usersByAccessKey.get(accessKey);
  }

  public SignOuts signOuts(String accessKey) {
    return signOuts.getOrDefault(SignOuts.PREFIX + accessKey, SignOuts.NONE);
  }

  /// Returns the sign-outs by the keys of their system items.
  Map<String, SignOuts> allSignOuts() {
    return signOuts;
  }

  /// Returns the keys of all system items in this view.
  Stream<String> keys() {
    return Stream.concat(entities.keySet().stream(), signOuts.keySet().stream());
  }

  /// Applies the change of any system item. Calls must not overlap.
  ///
  /// @param item null if the item was deleted
  void apply(String key, @Nullable BinaryItem item) {
    if (key.startsWith(SignOuts.PREFIX)) {
      signOuts.compute(key, (_, _) -> item == null ? null : SignOuts.CODEC.decode(item).value());
    } else if (key.startsWith(IamItem.PREFIX)) {
      @Nullable IamEntity next = item == null ? null : IamItem.CODEC.decode(item).value();
      @Nullable IamEntity before = next == null ? entities.remove(key) : entities.put(key, next);
      List<String> kept = accessKeys(next);
      kept.forEach(id -> usersByAccessKey.put(id, Objects.requireNonNull(next)));
      accessKeys(before).stream()
          .filter(id -> !kept.contains(id))
          .forEach(usersByAccessKey::remove);
      generation.incrementAndGet();
    }
  }

  private static List<String> accessKeys(@Nullable IamEntity entity) {
    return entity != null && entity.details() instanceof IamEntity.User(var keys)
        ? keys.stream().map(IamEntity.Key::id).toList()
        : List.of();
  }
}
