package dev.evenkeel.frontend.auth;

import dev.evenkeel.cluster.catalogue.RemovedKeys;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A server's access keys, stored in files shared by the running server and the CLI.
public final class AccessKeys {
  private static final Pattern ID = Pattern.compile("\\w{4,128}");
  private static final Pattern SECRET = Pattern.compile("[\\x21-\\x7E]{16,128}");
  private static final String ID_PREFIX = "AKIA";
  private static final String ID_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int ID_CHARS = 20;
  private static final String SECRET_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  private static final int SECRET_CHARS = 40;

  /// In the key file, 0 means that the time of a change is missing.
  private static final long EARLIEST_MILLIS = 1;

  /// Null if the keys are kept only in memory.
  private final @Nullable KeyFiles files;

  private final Clock clock;
  private final SecureRandom random;
  private final ReentrantLock lock = new ReentrantLock();

  /// The contents of the key file when it was last read, plus `unsaved`.
  private volatile KeyRing ring = KeyRing.NONE;

  /// The active keys in `ring`, by ID, in insertion order.
  private volatile Map<String, AccessKey> keys = Map.of();

  /// The keys without the cluster secrets of the [Issuer].
  private volatile List<AccessKey> listed = List.of();

  /// The version of the key file when it was last read. Guarded by `lock`.
  private @Nullable Object version;

  /// Changes from other nodes that are in effect, but not in the key file yet. Guarded by `lock`.
  private KeyRing unsaved = KeyRing.NONE;

  /// Whether the keys have disappeared with their file, and none has been added since.
  private volatile boolean isFileLost;

  private volatile boolean haveExisted;

  private AccessKeys(@Nullable KeyFiles files, Clock clock, SecureRandom random) {
    this.files = files;
    this.clock = clock;
    this.random = random;
  }

  /// Loads the keys in `directory`. A missing directory counts as empty and is created by the first
  /// [#add()].
  ///
  /// @throws IOException with a message for the operator if the files are unusable
  public static AccessKeys open(Path directory, Clock clock) throws IOException {
    return open(directory, clock, () -> EncryptionKeys.NONE);
  }

  /// Like the other `open`, for a master key that may be encrypted.
  public static AccessKeys open(Path directory, Clock clock, Supplier<EncryptionKeys> encryption)
      throws IOException {
    SecureRandom random = new SecureRandom();
    AccessKeys keys = new AccessKeys(new KeyFiles(directory, random, encryption), clock, random);
    keys.refresh();
    return keys;
  }

  /// Returns an empty set of keys that is never stored.
  public static AccessKeys inMemory(Clock clock) {
    return new AccessKeys(null, clock, new SecureRandom());
  }

  /// Whether `directory` contains at least one key.
  ///
  /// @throws IOException for the same reasons as [#open]
  public static boolean existIn(Path directory, EncryptionKeys encryption) throws IOException {
    return new KeyFiles(directory, new SecureRandom(), () -> encryption)
        .read().keys().keySet().stream().anyMatch(AccessKeys::isListed);
  }

  /// Whether `directory` has had keys, and all of them have been removed.
  public static boolean areRemovedIn(Path directory, EncryptionKeys encryption) throws IOException {
    KeyRing all = new KeyFiles(directory, new SecureRandom(), () -> encryption).read();
    return all.changes().keySet().stream().anyMatch(AccessKeys::isListed)
        && all.keys().keySet().stream().noneMatch(AccessKeys::isListed);
  }

  /// Whether `directory` had a key file, which is now missing.
  public static boolean areLostIn(Path directory) {
    return new KeyFiles(directory, new SecureRandom(), () -> EncryptionKeys.NONE).isLost();
  }

  /// Returns the ID of the key that encrypts the master key in `directory`, or null if there is
  /// none.
  public static @Nullable String encryptingKeyIn(Path directory) throws IOException {
    return new KeyFiles(directory, new SecureRandom(), () -> EncryptionKeys.NONE).encryptingKey();
  }

  /// Encrypts the stored master key with this key, unless it already is. Blocks on disk I/O.
  public void encryptMasterKey(EncryptionKey key) throws IOException {
    if (files != null) {
      files.encryptMasterKey(key);
    }
  }

  /// Adds a key with a random ID (`AKIA` plus 16 characters) and a random 40-character secret.
  public AccessKey add() throws IOException {
    return add(null);
  }

  /// @param grant null for a root key
  public AccessKey add(AccessKey.@Nullable Grant grant) throws IOException {
    String id = ID_PREFIX + random(ID_ALPHABET, ID_CHARS - ID_PREFIX.length());
    return add(id, random(SECRET_ALPHABET, SECRET_CHARS), grant);
  }

  /// Adds a key with the given ID and secret.
  ///
  /// @param id 4 to 128 letters, digits and underscores
  /// @param secret 16 to 128 visible ASCII characters
  /// @throws IllegalArgumentException with a message for the operator if either value is malformed
  ///   or the ID already exists
  public AccessKey add(String id, String secret) throws IOException {
    return add(id, secret, null);
  }

  /// @param grant null for a root key
  public AccessKey add(String id, String secret, AccessKey.@Nullable Grant grant)
      throws IOException {
    validate(id, secret);
    if (grant != null) {
      grant.validate();
    }
    AccessKey key = create(id, secret, grant);
    change(all -> {
      require(!all.keys().containsKey(id), "access key " + id + " already exists");
      return all.with(key, clock.wallMillis());
    });
    return key;
  }

  /// Adds a key unless there is or was another key, and returns whether it did. The change counts
  /// as older than any other, so it cannot undo a removal that another node knows.
  ///
  /// @throws IllegalArgumentException see [#validate]
  public boolean addInitial(String id, String secret) throws IOException {
    validate(id, secret);
    AccessKey key = create(id, secret, null);
    return change(all ->
        all.changes().keySet().stream().anyMatch(AccessKeys::isListed)
            ? all
            : all.with(key, EARLIEST_MILLIS));
  }

  /// Adds a key with the `monitoring` policy, unless its ID is or was in use, and returns whether
  /// it did. It is never the first key, which would close the server to its administrators.
  ///
  /// @throws IllegalArgumentException see [#validate]
  public boolean addForMonitoring(String id, String secret) throws IOException {
    validate(id, secret);
    AccessKey key = create(id, secret, AccessKey.Grant.MONITORING);
    return change(
        all -> isEmpty() || all.changes().containsKey(id) ? all : all.with(key, EARLIEST_MILLIS));
  }

  /// The built-in canary signs with a cluster secret if there is no root key, hence the grant.
  void addClusterSecret(String idPrefix) throws IOException {
    AccessKey key =
        create(
            idPrefix + random(ID_ALPHABET, ID_CHARS),
            random(SECRET_ALPHABET, SECRET_CHARS),
            AccessKey.Grant.MONITORING);
    change(all -> all.with(key, clock.wallMillis()));
  }

  /// Returns the secrets of the [Issuer].
  public List<AccessKey> clusterSecrets() {
    return keys.values().stream().filter(key -> !isListed(key.id())).toList();
  }

  private static boolean isListed(String id) {
    return !Issuer.isClusterSecret(id);
  }

  private AccessKey create(String id, String secret, AccessKey.@Nullable Grant grant) {
    return new AccessKey(
        id, secret, Instant.ofEpochSecond(Math.floorDiv(clock.wallMillis(), 1_000L)), grant);
  }

  /// @throws IllegalArgumentException with a message for the operator if either value is malformed
  public static void validate(String id, String secret) {
    require(
        ID.matcher(id).matches(),
        "an access key ID must be 4 to 128 letters, digits or underscores");
    require(
        SECRET.matcher(secret).matches(), "a secret must be 16 to 128 visible ASCII characters");
  }

  /// Returns all keys in the order they were added.
  public List<AccessKey> list() {
    return listed;
  }

  /// Removes a key. Returns false if no key has this ID.
  public boolean remove(String id) throws IOException {
    return change(all -> all.keys().containsKey(id) ? all.without(id, clock.wallMillis()) : all);
  }

  /// Whether there are keys, or there were until their file was lost.
  public boolean areConfigured() {
    return !isEmpty() || isFileLost;
  }

  /// Whether there is or ever was a key.
  public boolean haveExisted() {
    return haveExisted;
  }

  /// Returns the keys that remain after some removals, given by ID with their times.
  public List<AccessKey> listAfter(Map<String, Long> removals) {
    Set<String> left = ring.merge(KeyRing.ofRemovals(removals)).keys().keySet();
    return listed.stream().filter(key -> left.contains(key.id())).toList();
  }

  public boolean isEmpty() {
    return listed.isEmpty();
  }

  KeyRing ring() {
    return ring;
  }

  /// Reads the master key, which is created by the first change to the keys. Blocks on disk I/O.
  byte[] masterKey() throws IOException {
    return Objects.requireNonNull(files).masterKey();
  }

  byte[] masterKey(Path copy) throws IOException {
    return Objects.requireNonNull(files).masterKey(copy);
  }

  byte[] masterKey(String source, byte[] content) throws IOException {
    return Objects.requireNonNull(files).masterKey(source, content);
  }

  /// Returns the key with this ID, or null.
  public @Nullable AccessKey find(String id) {
    return keys.get(id);
  }

  /// Merges another node's keys into the local keys. They take effect before they are stored, so a
  /// full disk does not delay a revocation. Blocks on disk I/O.
  ///
  /// @param others the other node's keys in the format this method returns; may be empty
  /// @return the merged keys
  /// @throws IOException if the files are unusable or the text is malformed
  public String merge(String others) throws IOException {
    KeyRing remote;
    try {
      remote = KeyRing.parse(others);
    } catch (IllegalArgumentException e) {
      throw new IOException("received access keys in an unsupported format", e);
    }
    return merge(remote).toString();
  }

  private KeyRing merge(KeyRing remote) throws IOException {
    lock.lock();
    try {
      if (!ring.merge(remote).equals(ring)) {
        load(ring.merge(remote));
        unsaved = unsaved.merge(remote);
        save();
      }
      return ring;
    } finally {
      lock.unlock();
    }
  }

  /// Keeps the times of removals, by ID.
  public interface RemovalStore {
    /// Adds removals, and returns all that the store has.
    Map<String, Long> add(Map<String, Long> removals) throws IOException;
  }

  /// Exchanges removals with a store, and returns whether that has changed the keys.
  public boolean shareRemovals(RemovalStore store) throws IOException {
    KeyRing before = ring;
    Map<String, Long> removals = before.removals();
    if (haveExisted) {
      // The store keeps only the latest entries.
      removals.put(RemovedKeys.ANY_KEY, Long.MAX_VALUE);
    }
    removals = new TreeMap<>(store.add(removals));
    if (removals.remove(RemovedKeys.ANY_KEY) != null) {
      markAsExisted();
    } else if (before.equals(KeyRing.NONE)) {
      return false;
    }
    return !merge(KeyRing.ofRemovals(removals)).equals(before);
  }

  /// Records that the data has been protected by keys, even if none of them is known here.
  void markAsExisted() throws IOException {
    if (!haveExisted) {
      merge(KeyRing.ofRemovals(Map.of(RemovedKeys.ANY_KEY, EARLIEST_MILLIS)));
    }
  }

  /// Stores the changes that [#merge] could not store. Blocks on disk I/O.
  public void save() throws IOException {
    lock.lock();
    try {
      if (!unsaved.equals(KeyRing.NONE)) {
        change(UnaryOperator.identity());
      }
    } finally {
      lock.unlock();
    }
  }

  /// Reloads the key file if it has been replaced, and returns whether it was. Blocks on disk I/O.
  ///
  /// @throws IOException if the files are unusable; the loaded keys remain unchanged
  public boolean refresh() throws IOException {
    if (files == null) {
      return false;
    }
    lock.lock();
    try {
      Object current = files.version();
      if (Objects.equals(current, version)) {
        return false;
      }
      KeyRing next = files.read().merge(unsaved);
      // A removal leaves an entry. Without one, the file was deleted or replaced by an older copy.
      isFileLost |= listed.stream().anyMatch(key -> !next.changes().containsKey(key.id()));
      load(next);
      isFileLost &= isEmpty();
      version = current;
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void load(KeyRing next) {
    haveExisted |= next.changes().keySet().stream().anyMatch(AccessKeys::isListed);
    ring = next;
    keys = next.keys();
    listed = keys.values().stream().filter(key -> isListed(key.id())).toList();
  }

  /// Applies a change under the file lock. Returns whether it modified the keys.
  private boolean change(UnaryOperator<KeyRing> change) throws IOException {
    boolean[] changed = new boolean[1];
    lock.lock();
    try {
      if (files == null) {
        KeyRing before = ring;
        load(change.apply(before));
        return !ring.equals(before);
      }
      files.exclusively(() -> {
        refresh();
        KeyRing next = change.apply(ring);
        changed[0] = !next.equals(ring);
        if (changed[0] || !unsaved.equals(KeyRing.NONE)) {
          files.write(next);
          unsaved = KeyRing.NONE;
          refresh();
        }
      });
    } finally {
      lock.unlock();
    }
    return changed[0];
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private String random(String alphabet, int chars) {
    StringBuilder text = new StringBuilder(chars);
    for (int at = 0; at < chars; at++) {
      text.append(alphabet.charAt(random.nextInt(alphabet.length())));
    }
    return text.toString();
  }
}
