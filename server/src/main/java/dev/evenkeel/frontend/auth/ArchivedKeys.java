package dev.evenkeel.frontend.auth;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Stores a node's access keys in the archive, encrypted with the node's master key. The master key
/// itself is never archived. An encrypted archive also has the keys in a [KeyEscrow]. All methods
/// block.
///
/// ```
/// keys/<16 digits of the master key's SHA-256> = nonce (12) ‖ AES-256-GCM (KeyRing)
/// ```
public final class ArchivedKeys {
  private static final System.Logger LOG = System.getLogger(ArchivedKeys.class.getName());
  private static final int NAME_DIGITS = 16;
  private static final String GIVEN = "the file of --master-key";

  /// Unchanged keys are read back at every this many calls of [#save].
  private static final int SAVES_PER_CHECK = 30;

  private final AccessKeys keys;
  private final ObjectStore archive;

  /// The keys last archived. Accessed only by [#save].
  private KeyRing saved = KeyRing.NONE;

  private String savedWith = "";
  private long saves;

  public ArchivedKeys(AccessKeys keys, ObjectStore archive) {
    this.keys = keys;
    this.archive = archive;
  }

  /// Archives the keys if they have changed, or if the archive has lost them. Call this every
  /// second.
  public void save() throws IOException {
    save("");
  }

  /// Like [#save()], but also writes the keys again after the archive's key has changed.
  ///
  /// @param archiveKey the ID of the key with which the archive encrypts, or empty
  public void save(String archiveKey) throws IOException {
    boolean isCurrent = archiveKey.equals(savedWith);
    KeyRing ring = keys.ring();
    if (ring.equals(KeyRing.NONE)
        || (ring.equals(saved) && isCurrent && ++saves % SAVES_PER_CHECK != 0)) {
      return;
    }
    byte[] master = keys.masterKey();
    KeyRing archived = readArchived(master);
    KeyRing merged = ring.merge(archived);
    if (!merged.equals(archived) || !isCurrent) {
      write(merged, master);
    }
    saved = ring;
    savedWith = archiveKey;
  }

  private void write(KeyRing ring, byte[] master) throws IOException {
    SecretBox.Sealed sealed = box(master).seal(ring.toString(), objectName(master));
    archive.put(
        objectName(master),
        ByteBuffer.allocate(sealed.nonce().length + sealed.text().length)
            .put(sealed.nonce())
            .put(sealed.text())
            .array());
  }

  /// Imports the keys that another node archived.
  ///
  /// @param masterKey a copy of that node's `master.key`
  /// @throws IOException with a message for the operator
  public void restore(Path masterKey) throws IOException {
    if (!Files.isReadable(masterKey) || Files.isDirectory(masterKey)) {
      throw new IOException(masterKey + " is not a readable file");
    }
    keys.merge(read(keys.masterKey(masterKey), masterKey.toString()).toString());
  }

  /// Reads the keys that another node archived.
  ///
  /// @param masterKey the content of that node's `master.key`
  KeyRing read(byte[] masterKey) throws IOException {
    return read(keys.masterKey(GIVEN, masterKey), GIVEN);
  }

  private KeyRing read(byte[] master, String source) throws IOException {
    byte @Nullable [] object = archive.get(objectName(master));
    if (object == null) {
      throw new IOException("the archive has no access keys encrypted with " + source);
    }
    return KeyRing.parse(decrypt(object, master));
  }

  /// Imports the keys and removals that were archived with this node's own master key, if any. A
  /// directory from `evenkeel init` may have run before, and its first key may have been removed.
  public void restoreOwn() throws IOException {
    if (keys.ring().equals(KeyRing.NONE)) {
      return;
    }
    byte[] master = keys.masterKey();
    byte @Nullable [] object = archive.get(objectName(master));
    if (object != null) {
      keys.merge(decrypt(object, master));
    }
  }

  /// Reads the keys already archived, so that saving preserves them. This node may have started
  /// with a copy of a lost node's master key.
  private KeyRing readArchived(byte[] master) throws IOException {
    byte @Nullable [] object;
    try {
      object = archive.get(objectName(master));
    } catch (DamagedObjectException _) {
      object = new byte[0];
    }
    try {
      return object == null ? KeyRing.NONE : KeyRing.parse(decrypt(object, master));
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "replacing unreadable access keys in the archive: " + e.getMessage());
      return KeyRing.NONE;
    }
  }

  private static String decrypt(byte[] object, byte[] master) throws IOException {
    if (object.length < SecretBox.SEALED_BYTES_MIN) {
      throw new IOException("archive object " + objectName(master) + " is damaged");
    }
    byte[] nonce = Arrays.copyOf(object, SecretBox.NONCE_BYTES);
    byte[] text = Arrays.copyOfRange(object, nonce.length, object.length);
    return box(master).open(new SecretBox.Sealed(nonce, text), objectName(master));
  }

  private static SecretBox box(byte[] master) {
    return new SecretBox(master, new SecureRandom());
  }

  private static String objectName(byte[] master) {
    return "keys/" + Digests.forCurrentThread().sha256(master).substring(0, NAME_DIGITS);
  }
}
