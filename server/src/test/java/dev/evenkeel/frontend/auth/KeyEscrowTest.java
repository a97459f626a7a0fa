package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeyEscrowTest {
  private final ObjectStore stored = new MemoryObjectStore();
  private final AccessKeys lost = AccessKeys.inMemory(RealEnvironment.CLOCK);

  private KeyEscrow escrow(AccessKeys keys, ObjectStore bucket, EncryptionKeys file) {
    EncryptedStore store = new EncryptedStore(bucket, () -> file, RealEnvironment.CLOCK);
    return new KeyEscrow(keys, store);
  }

  private void save(int node) throws IOException {
    escrow(lost, stored, TestKeys.upTo(1)).save(() -> "a", node, TestKeys.key(1).id());
  }

  private List<AccessKey> restore(EncryptionKeys file, Set<Integer> formerNodes)
      throws IOException {
    AccessKeys keys = AccessKeys.inMemory(RealEnvironment.CLOCK);
    escrow(keys, stored, file).find("a", formerNodes, Map.of(), new byte[0]).restore();
    return keys.list();
  }

  @Test
  void theKeysOutliveARetiredEncryptionKeyEvenInAReplicaWithoutDeletions() throws IOException {
    AccessKey key = lost.add();
    save(1);
    try (RealEnvironment environment = RealEnvironment.inMemory(0, _ -> {})) {
      new KeyCensus(stored, environment.tasks()).retire(TestKeys.key(1).id(), TestKeys.upTo(2));
    }
    stored.put("encryption/" + TestKeys.key(1).id(), new byte[0]);
    EncryptionKeys file = EncryptionKeys.NONE.plus(TestKeys.key(2));

    new EncryptedStore(stored, () -> file, RealEnvironment.CLOCK).requireKeys();
    assertThat(restore(file, Set.of())).containsExactly(key);
  }

  @Test
  void anotherNodesObjectReplacesADamagedOneAndAStaleOneRevivesNothing() throws IOException {
    AccessKey removed = lost.add();
    save(1);
    lost.remove(removed.id());
    AccessKey key = lost.add();
    save(2);
    save(3);
    byte[] object = Objects.requireNonNull(stored.get("keys/secrets/a/2")).clone();
    object[object.length - 1] ^= 1;
    stored.put("keys/secrets/a/2", object);

    assertThat(restore(TestKeys.upTo(1), Set.of())).containsExactly(key);
    assertThat(restore(TestKeys.upTo(1), Set.of(1, 2, 3))).isEmpty();
  }

  @Test
  void secretsAreNeverWrittenPlain() throws IOException {
    lost.add();

    assertThatThrownBy(() -> escrow(lost, stored, EncryptionKeys.NONE).save(() -> "a", 1, "gone"))
        .hasMessageContaining("without an active encryption key");
    assertThat(stored.list("keys/", "")).isEmpty();
  }
}
