package dev.evenkeel.auth;

import dev.evenkeel.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A node's access keys in the archive, encrypted with its master key, which never goes there.
/// Blocks.
///
/// ```
/// keys/<16 digits of the master key's SHA-256> = nonce (12) ‖ AES-256-GCM (KeyRing)
/// ```
public final class ArchivedKeys {
  private static final System.Logger LOG = System.getLogger(ArchivedKeys.class.getName());
  private static final int NAME_DIGITS = 16;

  private final AccessKeys keys;
  private final ObjectStore archive;

  /// What the archive has, and whether the last attempt failed. Of whoever saves.
  private KeyRing saved = KeyRing.NONE;

  private boolean hasFailed;

  public ArchivedKeys(AccessKeys keys, ObjectStore archive) {
    this.keys = keys;
    this.archive = archive;
  }

  /// Brings the archive up to date where the keys have changed; to be called again and again.
  public void save() {
    KeyRing ring = keys.ring();
    if (ring.equals(saved)) {
      return;
    }
    try {
      byte[] master = keys.masterKey();
      SecretBox.Sealed sealed =
          box(master).seal(ring.joined(former(master)).toString(), name(master));
      archive.put(
          name(master),
          ByteBuffer.allocate(sealed.nonce().length + sealed.text().length)
              .put(sealed.nonce())
              .put(sealed.text())
              .array());
      saved = ring;
      hasFailed = false;
    } catch (IOException e) {
      if (!hasFailed) {
        LOG.log(System.Logger.Level.WARNING, "access keys wait to be archived: " + e.getMessage());
      }
      hasFailed = true;
    }
  }

  /// Takes over the keys that another node has archived.
  ///
  /// @param masterKey a copy of that node's `master.key`
  /// @throws IOException with a text for the operator
  public void restore(Path masterKey) throws IOException {
    if (!Files.isReadable(masterKey) || Files.isDirectory(masterKey)) {
      throw new IOException(masterKey + " is no file that can be read");
    }
    byte[] master = KeyFiles.masterKey(masterKey);
    byte @Nullable [] object = archive.get(name(master));
    if (object == null) {
      throw new IOException("the archive has no access keys that " + masterKey + " opens");
    }
    keys.join(open(object, master));
  }

  /// What is there already stays: this node may have begun with a copy of a lost one's master key.
  private KeyRing former(byte[] master) throws IOException {
    byte @Nullable [] object = archive.get(name(master));
    try {
      return object == null ? KeyRing.NONE : KeyRing.parse(open(object, master));
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "access keys are archived anew: " + e.getMessage());
      return KeyRing.NONE;
    }
  }

  private static String open(byte[] object, byte[] master) throws IOException {
    if (object.length < SecretBox.SEALED_BYTES_MIN) {
      throw new IOException("the archive's " + name(master) + " is damaged");
    }
    byte[] nonce = Arrays.copyOf(object, SecretBox.NONCE_BYTES);
    byte[] text = Arrays.copyOfRange(object, nonce.length, object.length);
    return box(master).open(new SecretBox.Sealed(nonce, text), name(master));
  }

  private static SecretBox box(byte[] master) {
    return new SecretBox(master, new SecureRandom());
  }

  private static String name(byte[] master) {
    return "keys/" + Digests.ofThread().sha256(master).substring(0, NAME_DIGITS);
  }
}
