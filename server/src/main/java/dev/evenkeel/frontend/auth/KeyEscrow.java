package dev.evenkeel.frontend.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps a cluster's access keys in its archive, so that a restore needs no master key. Methods
/// block.
///
/// ```
/// keys/secrets/<region ID>/<node> = KeyRing                    only in an encrypted archive
/// keys/ids/<region ID>/<node>     = KeyRing, with "-" for each secret
/// ```
///
/// Only the archive's own encryption protects the secrets; see [EncryptedStore#SECRETS]. The IDs
/// let a restore name the keys whose secrets it does not have. Several clusters can have used an
/// archive, so a restore reads only the objects of the cluster that it restores.
public final class KeyEscrow {
  private static final String IDS = "keys/ids/";

  /// Unchanged keys are read back at every this many calls of [#save].
  private static final int SAVES_PER_CHECK = 30;

  private final AccessKeys keys;
  private final ObjectStore archive;

  /// Accessed only by [#save], like the two fields below.
  private KeyRing saved = KeyRing.NONE;

  private String savedWith = "";
  private long saves;

  public KeyEscrow(AccessKeys keys, ObjectStore archive) {
    this.keys = keys;
    this.archive = archive;
  }

  /// Archives the keys if they or the archive's key have changed, or if the archive has lost them.
  ///
  /// @param region supplies the region's ID
  /// @param archiveKey the ID of the key with which the archive encrypts, or empty
  public void save(Supplier<String> region, int node, String archiveKey) throws IOException {
    KeyRing ring = keys.ring();
    boolean isRotated = !archiveKey.equals(savedWith);
    if ((archiveKey.isEmpty() ? !keys.haveExisted() : ring.equals(KeyRing.NONE))
        || (ring.equals(saved) && !isRotated && ++saves % SAVES_PER_CHECK != 0)) {
      return;
    }
    String name = region.get() + "/" + node;
    if (!archiveKey.isEmpty()) {
      write(EncryptedStore.SECRETS + name, ring, isRotated);
    }
    write(IDS + name, ring.withoutSecrets(), isRotated);
    saved = ring;
    savedWith = archiveKey;
  }

  private void write(String name, KeyRing ring, boolean isRotated) throws IOException {
    if (isRotated || !read(name).toString().equals(ring.toString())) {
      archive.put(name, ring.toString().getBytes(UTF_8));
    }
  }

  /// Returns no keys for an unreadable object. The other nodes have archived the same keys, and a
  /// restore names those that remain missing.
  private KeyRing read(String name) throws IOException {
    try {
      byte @Nullable [] object = archive.get(name);
      return object == null ? KeyRing.NONE : KeyRing.parse(new String(object, UTF_8));
    } catch (DamagedObjectException
        | MissingKeyException
        | IllegalArgumentException
        | DateTimeException _) {
      return KeyRing.NONE;
    }
  }

  /// Reads the keys of a lost cluster.
  ///
  /// @param formerNodes the nodes that had left it, whose objects have missed all later changes
  /// @param removals the removals that its catalogue records
  /// @param masterKey the content of a node's `master.key`, or empty
  public Found find(
      String region, Set<Integer> formerNodes, Map<String, Long> removals, byte[] masterKey)
      throws IOException {
    KeyRing ids = readAll(IDS + region + "/", formerNodes);
    KeyRing ring = readAll(EncryptedStore.SECRETS + region + "/", formerNodes);
    if (masterKey.length > 0) {
      ring = ring.merge(new ArchivedKeys(keys, archive).read(masterKey));
    }
    KeyRing removed = KeyRing.ofRemovals(removals).merge(KeyRing.ofRemovals(ids.removals()));
    return new Found(ids, ring, removed);
  }

  private KeyRing readAll(String directory, Set<Integer> formerNodes) throws IOException {
    KeyRing all = KeyRing.NONE;
    for (String name : archive.list(directory, "")) {
      if (formerNodes.stream().noneMatch(node -> name.equals(directory + node))) {
        all = all.merge(read(name));
      }
    }
    return all;
  }

  /// Deletes the keys of all clusters except the one with this region ID.
  public void deleteOthers(String region) throws IOException {
    for (String directory : List.of(EncryptedStore.SECRETS, IDS)) {
      archive.delete(
          archive.list(directory, "").stream()
              .filter(name -> !name.startsWith(directory + region + "/"))
              .toList());
    }
  }

  /// The keys of a lost cluster, compared with those that this process had when they were read.
  public final class Found {
    private final KeyRing ids;
    private final KeyRing restorable;
    private final KeyRing before = keys.ring();
    private final KeyRing after;

    private Found(KeyRing ids, KeyRing ring, KeyRing removed) {
      this.ids = ids;
      this.restorable = ring.equals(KeyRing.NONE) ? ring : ring.merge(removed);
      this.after = before.merge(ring).merge(removed);
    }

    /// Returns the IDs of the keys and cluster secrets that [#restore] adds.
    public List<String> added() {
      Set<String> existing = before.keys().keySet();
      return after.keys().keySet().stream().filter(id -> !existing.contains(id)).toList();
    }

    /// Adds the keys to this process, except those that either cluster has removed.
    public void restore() throws IOException {
      keys.merge(restorable.toString());
    }

    /// Makes this process require signatures if the lost cluster did, even if no key is restored.
    ///
    /// @param isRecorded whether its catalogue shows that it had keys, which can lag behind
    /// @return whether that is a change
    public boolean keepClosed(boolean isRecorded) throws IOException {
      boolean hadKeys =
          isRecorded || !ids.changes().keySet().stream().allMatch(Issuer::isClusterSecret);
      if (!hadKeys || keys.haveExisted()) {
        return false;
      }
      keys.markAsExisted();
      return true;
    }

    /// Whether the archive lists the keys from `evenkeel keys add`.
    public boolean hasIds() {
      return !ids.equals(KeyRing.NONE);
    }

    /// Returns the IDs of the keys from `evenkeel keys add` that are lost.
    public List<String> lost() {
      return ids.keys().keySet().stream()
          .filter(id -> !Issuer.isClusterSecret(id) && isLost(id))
          .toList();
    }

    /// Whether a key or cluster secret has not been removed, but its secret is unavailable.
    public boolean isLost(String id) {
      return !after.changes().containsKey(id);
    }
  }
}
