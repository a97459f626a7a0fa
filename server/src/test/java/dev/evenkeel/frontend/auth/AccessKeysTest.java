package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessKeysTest {
  private static final String SECRET = "0123456789abcdef";
  private static final Clock CLOCK =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return 0;
        }

        @Override
        public long wallMicros() {
          return 1_764_000_000_500_000L;
        }
      };

  @TempDir private Path data;
  private Path directory;

  @BeforeEach
  void setUp() {
    directory = data.resolve("keys");
  }

  @Test
  void copyThatIsLoadedDuringAnExchangeOfRemovalsGetsThem() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, RealEnvironment.CLOCK);
    String removed = keys.add().id();
    Path file = directory.resolve("access-keys.json");
    Path copy = Files.copy(file, directory.resolve("copy"));
    keys.add();
    keys.remove(removed);

    keys.shareRemovals(removals -> {
      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
      keys.refresh();
      return removals;
    });

    assertThat(keys.list()).isEmpty();
    assertThat(keys.haveExisted()).isTrue();
  }

  @Test
  void interruptedFirstWriteIsNotMistakenForALostFile(@TempDir Path parent) throws IOException {
    Path home = parent.resolve("keys");
    // The write fails after it has created the master key.
    Path obstacle = Files.createDirectories(home.resolve("access-keys.json.new/obstacle"));
    AccessKeys keys = AccessKeys.open(home, RealEnvironment.CLOCK);
    assertThatThrownBy(keys::add).isInstanceOf(IOException.class);
    assertThat(home.resolve("master.key")).exists();
    assertThat(AccessKeys.areLostIn(home)).isFalse();

    Files.delete(obstacle);
    keys.add();
    Files.delete(home.resolve("access-keys.json"));
    assertThat(AccessKeys.areLostIn(home)).isTrue();
  }

  @Test
  void appliesARevocationThatCannotBeStoredYet() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    keys.add("ROOT", SECRET);
    AccessKeys peer = AccessKeys.inMemory(CLOCK);
    peer.merge(keys.merge(""));
    peer.remove("ROOT");
    Path obstacle = Files.createDirectories(directory.resolve("access-keys.json.new/obstacle"));

    assertThatThrownBy(() -> keys.merge(peer.merge(""))).isInstanceOf(IOException.class);
    assertThat(keys.find("ROOT")).isNull();

    Files.delete(obstacle);
    keys.save();
    assertThat(AccessKeys.open(directory, CLOCK).find("ROOT")).isNull();
  }

  @Test
  void keysStayRequiredWhenTheirFileIsLost() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    keys.add("ROOT", SECRET);
    Files.delete(directory.resolve("access-keys.json"));
    keys.refresh();

    assertThat(keys.find("ROOT")).isNull();
    assertThat(keys.areConfigured()).isTrue();

    keys.remove(keys.add().id());
    assertThat(keys.areConfigured()).isFalse();
  }

  @Test
  void keysStayRequiredWhenTheirFileIsReplacedByACopyWithoutKeys() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    keys.remove(keys.add().id());
    byte[] copy = Files.readAllBytes(directory.resolve("access-keys.json"));
    keys.add();
    Files.write(directory.resolve("access-keys.json"), copy);
    keys.refresh();

    assertThat(keys.isEmpty()).isTrue();
    assertThat(keys.areConfigured()).isTrue();
  }

  @Test
  void missingDirectoryHasNoKeysAndIsNotCreated() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    assertThat(keys.isEmpty()).isTrue();
    assertThat(keys.list()).isEmpty();
    assertThat(keys.remove("AKIANONE")).isFalse();
    assertThat(directory.resolve("access-keys.json")).doesNotExist();
  }

  @Test
  void restoresLatestArchivedKeysOnlyWithTheirMasterKey() throws IOException {
    MemoryObjectStore archive = new MemoryObjectStore();
    AccessKeys lost = AccessKeys.open(directory, CLOCK);
    ArchivedKeys archived = new ArchivedKeys(lost, archive);
    AccessKey kept = lost.add("builder", SECRET);
    AccessKey revoked = lost.add();
    archived.save();
    lost.remove(revoked.id());
    archived.save();
    Path copy =
        Files.writeString(
            data.resolve("copy"),
            "\uFEFF" + Files.readString(directory.resolve("master.key")) + "\r\n");
    AccessKeys found = AccessKeys.open(data.resolve("new"), CLOCK);
    ArchivedKeys restoring = new ArchivedKeys(found, archive);

    restoring.restore(copy);

    assertThat(found.list()).containsExactly(kept);
    assertThatThrownBy(() -> restoring.restore(data.resolve("new/master.key")))
        .hasMessageContaining("no access keys encrypted with");
    String name = archive.list("keys/", "").getFirst();
    byte[] object = Objects.requireNonNull(archive.get(name));
    assertThat(new String(object, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET, "builder");
    for (int length = 0; length < object.length; length++) {
      archive.put(name, Arrays.copyOf(object, length));
      assertThatThrownBy(() -> restoring.restore(copy))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(name);
    }
  }

  @Test
  void keysThatTheArchiveHasLostAreArchivedAgain() throws IOException {
    ObservedObjects archive = new ObservedObjects();
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    AccessKey key = keys.add();
    ArchivedKeys archived = new ArchivedKeys(keys, archive);
    archived.save();
    archive.flip(archive.names("keys/").getFirst());

    for (int second = 0; second < 100; second++) {
      archived.save();
    }

    AccessKeys found = AccessKeys.open(data.resolve("new"), CLOCK);
    new ArchivedKeys(found, archive).restore(directory.resolve("master.key"));
    assertThat(found.list()).containsExactly(key);
    assertThat(archive.puts).isEqualTo(2);
  }

  @Test
  void aNewNodeWithTheSameMasterKeyErasesNoArchivedKeys() throws IOException {
    MemoryObjectStore archive = new MemoryObjectStore();
    AccessKeys lost = AccessKeys.open(directory, CLOCK);
    AccessKey old = lost.add();
    new ArchivedKeys(lost, archive).save();
    Files.delete(directory.resolve("access-keys.json"));
    AccessKeys found = AccessKeys.open(directory, CLOCK);
    AccessKey added = found.add();
    ArchivedKeys archived = new ArchivedKeys(found, archive);

    archived.save();
    archived.restore(directory.resolve("master.key"));

    assertThat(found.list()).containsExactlyInAnyOrder(old, added);
  }

  @Test
  void earlierCopyOfTheKeysLosesARemovedKeyOnceTheArchiveIsReachable() throws IOException {
    ObservedObjects archive = new ObservedObjects();
    AccessKeys lost = AccessKeys.open(directory, CLOCK);
    AccessKey first = lost.add();
    byte[] initial = Files.readAllBytes(directory.resolve("access-keys.json"));
    AccessKey second = lost.add();
    lost.remove(first.id());
    new ArchivedKeys(lost, archive).save();
    Files.write(directory.resolve("access-keys.json"), initial);
    AccessKeys found = AccessKeys.open(directory, CLOCK);
    ArchivedKeys archived = new ArchivedKeys(found, archive);
    archive.isUnreachable = true;
    assertThatThrownBy(archived::restoreOwn).isInstanceOf(IOException.class);

    archive.isUnreachable = false;
    archived.restoreOwn();

    assertThat(found.list()).containsExactly(second);
  }

  @Test
  void generatedKeyLooksLikeAws() throws IOException {
    AccessKey key = AccessKeys.open(directory, CLOCK).add();
    assertThat(key.id()).matches("AKIA[A-Z2-7]{16}");
    assertThat(key.secret()).matches("[A-Za-z0-9+/]{40}");
    assertThat(key.created()).isEqualTo(Instant.ofEpochSecond(1_764_000_000));
    assertThat(key.toString()).doesNotContain(key.secret());
  }

  @Test
  void keysSurviveReopenInTheOrderAdded() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    AccessKey first = keys.add("ZZZZ", SECRET);
    AccessKey second = keys.add("AAAA", SECRET);
    AccessKeys reopened = AccessKeys.open(directory, CLOCK);
    assertThat(reopened.list()).containsExactly(first, second);
    assertThat(reopened.find("AAAA")).isEqualTo(second);
    assertThat(reopened.remove("ZZZZ")).isTrue();
    assertThat(AccessKeys.open(directory, CLOCK).list()).containsExactly(second);
  }

  @Test
  void keysAddedByRootBelongToDataDirectoryOwner() throws IOException {
    UserPrincipal nobody;
    try {
      nobody = data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
      Files.setOwner(data, nobody);
    } catch (FileSystemException | UserPrincipalNotFoundException e) {
      assumeTrue(false, "only root may do this, on a system with a user nobody: " + e.getMessage());
      return;
    }
    AccessKeys.open(directory, CLOCK).add();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        assertThat(Files.getOwner(file)).as(file.toString()).isEqualTo(nobody);
      }
    }
  }

  @Test
  void runningServerSeesWhatAnotherProcessChanged() throws IOException {
    AccessKeys running = AccessKeys.open(directory, CLOCK);
    AccessKeys commandLine = AccessKeys.open(directory, CLOCK);
    commandLine.add("AAAA", SECRET);
    assertThat(running.find("AAAA")).isNull();
    assertThat(running.refresh()).isTrue();
    assertThat(running.find("AAAA")).isNotNull();
    assertThat(running.refresh()).isFalse();
    commandLine.remove("AAAA");
    assertThat(running.refresh()).isTrue();
    assertThat(running.isEmpty()).isTrue();
  }

  @Test
  void secretsAreNotReadableInTheFileAndFilesArePrivate() throws IOException {
    AccessKeys.open(directory, CLOCK).add("AAAA", SECRET);
    assertThat(Files.readString(directory.resolve("access-keys.json")))
        .contains("AAAA")
        .doesNotContain(SECRET);
    for (String file : new String[] {"access-keys.json", "master.key"}) {
      assertThat(
              PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))))
          .isEqualTo("rw-------");
    }
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");
  }

  @Test
  void secretCannotBeDecryptedUnderAnotherId() throws IOException {
    AccessKeys.open(directory, CLOCK).add("AAAA", SECRET);
    Path file = directory.resolve("access-keys.json");
    Files.writeString(file, Files.readString(file).replace("AAAA", "BBBB"));
    assertThatThrownBy(() -> AccessKeys.open(directory, CLOCK))
        .isInstanceOf(IOException.class)
        .hasMessage(
            file + " cannot be used: cannot decrypt the secret of BBBB with the master key");
  }

  @Test
  void reportsCorruptFilesAndKeepsLoadedKeys() throws IOException {
    AccessKeys running = AccessKeys.open(directory, CLOCK);
    running.add("AAAA", SECRET);
    Path file = directory.resolve("access-keys.json");
    Files.writeString(file, "{\"version\":1,\"keys\":[{\"id\"");
    assertThatThrownBy(running::refresh).hasMessageContaining(file + " cannot be used");
    assertThat(running.find("AAAA")).isNotNull();
    Files.writeString(
        file,
        "{\"version\":1,\"keys\":[{\"id\":\"A\",\"created\":1,\"nonce\":\"!\",\"secret\":\"\"}]}");
    assertThatThrownBy(running::refresh).hasMessageEndingWith("invalid Base64 in access key A");
    Files.writeString(file, "{\"version\":3,\"keys\":[]}");
    assertThatThrownBy(running::refresh).hasMessageContaining("format version 3");
    Files.delete(directory.resolve("master.key"));
    assertThatThrownBy(() -> AccessKeys.open(directory, CLOCK)).hasMessageContaining("is missing");
  }

  @Test
  void rejectsInvalidIdsSecretsAndDuplicates() throws IOException {
    AccessKeys keys = AccessKeys.open(directory, CLOCK);
    keys.add("AAAA", SECRET);
    assertThatThrownBy(() -> keys.add("AAAA", SECRET))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("access key AAAA already exists");
    assertThatThrownBy(() -> keys.add("a/b/c", SECRET))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> keys.add("BBBB", "")).isInstanceOf(IllegalArgumentException.class);
    assertThat(keys.list()).hasSize(1);
  }
}
