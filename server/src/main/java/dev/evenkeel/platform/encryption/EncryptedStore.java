package dev.evenkeel.platform.encryption;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Encrypts the objects of an archive, and still reads those from before encryption was enabled.
///
/// The empty object `encryption/<key ID>` precedes the first use of a key. A process that is
/// missing one of these keys changes nothing, and none writes plain objects once it has seen one.
public final class EncryptedStore implements ObjectStore {
  static final String MARKERS = "encryption/";

  /// The suffix of the empty object that cancels a marker. A replica of the bucket may not receive
  /// deletions, and would otherwise require a retired key forever.
  static final String RETIRED = "-retired";

  /// The objects under this prefix are never written plain. A plain one counts as damaged, because
  /// anyone who can write to the bucket could have put it there.
  public static final String SECRETS = "keys/secrets/";

  /// Fencing must work without a key.
  private static final String EXEMPT = "recoveries/";

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private final ObjectStore objects;
  private final Keys keys;
  private final Clock clock;
  private final AtomicReference<@Nullable Markers> markers = new AtomicReference<>();

  /// The keys of a process.
  public interface Keys {
    /// Does not block.
    EncryptionKeys current();

    /// Durably records that the process needs a key. Called before each use.
    default void record(EncryptionKey key) throws IOException {}

    /// Returns why the keys could not be reloaded, or an empty string.
    default String problem() {
      return "";
    }
  }

  /// @param readAt on the monotonic clock
  /// @param keysAtRead the keys that the process had then
  private record Markers(List<String> ids, long readAt, EncryptionKeys keysAtRead) {
    Optional<String> missingFrom(EncryptionKeys keys) {
      return ids.stream().filter(id -> keys.find(id) == null).findFirst();
    }
  }

  public EncryptedStore(ObjectStore objects, Keys keys, Clock clock) {
    this.objects = objects;
    this.keys = keys;
    this.clock = clock;
  }

  /// Returns the key for new objects, or null if they are plain. Does not block.
  public @Nullable EncryptionKey writingKey() {
    @Nullable Markers known = markers.get();
    return writingKey(keys.current(), known == null ? List.of() : known.ids);
  }

  private @Nullable EncryptionKey writingKey(EncryptionKeys own, List<String> used) {
    // The activation may have reached another process first.
    return own.active() != null || used.isEmpty() ? own.active() : own.find(used.getFirst());
  }

  /// Returns what the operator must attend to, or an empty string. Does not block.
  public String problem() {
    return Optional.ofNullable(markers.get())
        // A key that was removed from the file since may have been retired, which the next read
        // shows.
        .filter(known -> known.missingFrom(known.keysAtRead).isPresent())
        .flatMap(known -> known.missingFrom(keys.current()))
        .map(id -> new MissingKeyException("the archive", id).getMessage())
        .orElseGet(keys::problem);
  }

  static List<String> markedKeys(ObjectStore objects) throws IOException {
    List<String> names = objects.list(MARKERS, "");
    return names.stream()
        .filter(name -> !names.contains(name + RETIRED))
        .map(name -> name.substring(MARKERS.length()))
        .filter(id -> id.matches("[0-9a-f]{16}"))
        .toList();
  }

  /// Records that the archive uses a key, which may have been retired before.
  static void mark(ObjectStore objects, String id) throws IOException {
    objects.put(MARKERS + id, new byte[0]);
    if (objects.get(MARKERS + id + RETIRED) != null) {
      objects.delete(List.of(MARKERS + id + RETIRED));
    }
  }

  /// @throws MissingKeyException unless this process has all keys of the archive
  public void requireKeys() throws IOException {
    var _ = requireKeys(keys.current());
  }

  private List<String> requireKeys(EncryptionKeys own) throws IOException {
    @Nullable Markers known = markers.get();
    long now = clock.monotonicNanos();
    if (known == null
        || now - known.readAt
            > (known.missingFrom(own).isPresent() ? RETRY_INTERVAL : CHECK_INTERVAL).toNanos()) {
      known = new Markers(markedKeys(objects), now, own);
      markers.set(known);
    }
    for (String id : known.ids) {
      var _ = own.require(id, "the archive");
    }
    return known.ids;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    if (name.startsWith(EXEMPT)) {
      objects.put(name, content);
      return;
    }
    EncryptionKeys own = keys.current();
    List<String> used = requireKeys(own);
    @Nullable EncryptionKey key = writingKey(own, used);
    if (key == null && name.startsWith(SECRETS)) {
      throw new IOException("cannot write " + name + " without an active encryption key");
    }
    if (key == null || content.length == 0) {
      objects.put(name, content);
      return;
    }
    keys.record(key);
    if (!used.contains(key.id())) {
      mark(objects, key.id());
      markers.set(null);
    }
    objects.put(name, key.encrypt(name, content));
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    byte @Nullable [] object = objects.get(name);
    @Nullable String id = object == null ? null : EncryptionKey.idIn(name, object);
    if (id != null) {
      markers.updateAndGet(known -> known != null && known.ids.contains(id) ? known : null);
    } else if (object != null && name.startsWith(SECRETS)) {
      throw new DamagedObjectException("archive object " + name + " is not encrypted");
    }
    return object == null ? null : keys.current().decrypt(name, object);
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    return objects.list(prefix, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    requireKeys();
    objects.delete(names);
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    requireKeys();
    objects.deleteAll(prefix);
  }
}
