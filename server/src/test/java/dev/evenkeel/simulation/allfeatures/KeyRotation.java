package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import java.util.Map;
import java.util.TreeMap;

/// Enables encryption or rotates its key while jobs run, and often gives one node the new key too
/// late.
final class KeyRotation {
  /// The key file as each node has it.
  static final class KeyFile {
    private EncryptionKeys latest = EncryptionKeys.NONE;
    private final Map<Integer, EncryptionKeys> outdated = new TreeMap<>();

    private int rotations;

    /// Adds a key and activates it.
    EncryptionKey rotate() {
      EncryptionKey key = TestKeys.key(++rotations);
      latest = latest.plus(key).activating(key);
      return key;
    }

    boolean has(EncryptionKey key) {
      return latest.find(key.id()) != null;
    }

    void remove(EncryptionKey key) {
      latest =
          new EncryptionKeys(
              latest.all().stream().filter(each -> !each.id().equals(key.id())).toList(),
              latest.active());
    }

    EncryptedStore.Keys of(int node) {
      return () -> outdated.getOrDefault(node, latest);
    }
  }

  private KeyRotation() {}

  static void run(Cluster cluster) {
    Deployment all = cluster.deployment;
    KeyFile file = cluster.bucket.keys();
    new Copies(cluster).backUp();
    if (all.random.nextInt(3) > 0) {
      file.outdated.put(all.any(cluster.storageNodes()).number(), file.latest);
    }
    file.rotate();
    new Copies(cluster).backUp();
    cluster.site.once("VerifyArchive", "{}");
    all.sleepUpTo(20 * SECOND);
    file.outdated.clear();
    all.noteArchiveDelay(cluster);
    new Copies(cluster).restore();
  }
}
