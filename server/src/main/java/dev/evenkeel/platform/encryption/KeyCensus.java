package dev.evenkeel.platform.encryption;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Prefetch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Counts the objects of an archive by key, which takes one small request for each. Needs no key.
/// Methods block.
///
/// @param objects the archive as it is stored
public record KeyCensus(ObjectStore objects, Tasks tasks) {
  public static final String PLAIN = "plain";
  public static final String DAMAGED = "damaged";

  private static final List<String> DIRECTORIES =
      List.of("backups/", "imports/", "keys/", "regions/");

  /// The access keys and the last journal object stay forever after their node has left.
  private static final Pattern PERMANENT = Pattern.compile("(keys|regions/[^/]+/journal)/.*");

  /// Returns, for each key that the archive uses, the number of its objects in each backup and
  /// timeline.
  public SortedMap<String, SortedMap<String, Long>> count() throws IOException {
    SortedMap<String, SortedMap<String, Long>> counts = new TreeMap<>();
    EncryptedStore.markedKeys(objects).forEach(id -> counts.put(id, new TreeMap<>()));
    forEach((name, key) ->
        counts
            .computeIfAbsent(key, _ -> new TreeMap<>())
            .merge(name.replaceFirst("^([^/]*/[^/]*).*", "$1"), 1L, Long::sum));
    if (counts.isEmpty()) {
      throw new IOException("the archive is empty; check --archive");
    }
    return counts;
  }

  /// Records that the archive no longer needs a key.
  ///
  /// @throws IOException if it still does
  public void retire(String id, EncryptionKeys keys) throws IOException {
    @Nullable EncryptionKey active = keys.active();
    if (active == null || keys.isActive(id)) {
      throw new IOException("activate another key first");
    }
    List<String> marked = EncryptedStore.markedKeys(objects);
    if (!marked.contains(id) && keys.find(id) == null) {
      throw new IOException("neither the archive nor the key file has this key");
    }
    if (!marked.contains(active.id()) && keys.find(id) == null) {
      throw new IOException("the key file does not belong to this archive");
    }
    if (marked.stream().allMatch(each -> keys.find(each) == null)) {
      throw new IOException("this archive has never used a key of the key file; check --archive");
    }
    List<String> permanent = new ArrayList<>();
    AtomicBoolean isNeeded = new AtomicBoolean();
    forEach((name, key) -> {
      if (key.equals(id) && PERMANENT.matcher(name).matches()) {
        permanent.add(name);
      } else if (key.equals(id)) {
        isNeeded.set(true);
      }
    });
    if (isNeeded.get()) {
      throw new IOException(
          "backups or history still need it; see 'evenkeel encryption status', and 'evenkeel archive prune' for those that have expired");
    }
    EncryptedStore.mark(objects, active.id());
    for (String name : permanent) {
      byte @Nullable [] object = objects.get(name);
      if (object != null) {
        objects.put(name, active.encrypt(name, keys.decrypt(name, object)));
      }
    }
    objects.put(EncryptedStore.MARKERS + id + EncryptedStore.RETIRED, new byte[0]);
    objects.delete(List.of(EncryptedStore.MARKERS + id));
  }

  /// Visits the name and the key of each object that has content.
  private void forEach(BiConsumer<String, String> visitor) throws IOException {
    for (String directory : DIRECTORIES) {
      for (List<String> page = objects.list(directory, "");
          !page.isEmpty();
          page = objects.list(directory, page.getLast())) {
        try (Prefetch<String, Optional<String>> keys =
            new Prefetch<>(tasks, page, _ -> 0, this::keyOf)) {
          for (String name : page) {
            keys.next().ifPresent(key -> visitor.accept(name, key));
          }
        }
      }
    }
  }

  private Optional<String> keyOf(String name) throws IOException {
    byte[] start = objects.start(name, EncryptionKey.HEADER_BYTES);
    try {
      return start.length == 0
          ? Optional.empty()
          : Optional.of(Objects.requireNonNullElse(EncryptionKey.idIn(name, start), PLAIN));
    } catch (DamagedObjectException _) {
      return Optional.of(DAMAGED);
    }
  }
}
