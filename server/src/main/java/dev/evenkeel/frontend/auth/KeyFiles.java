package dev.evenkeel.frontend.auth;

import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.file.LockFile;
import dev.evenkeel.platform.text.StrictText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// File storage for [AccessKeys]. Every method may block on disk I/O.
final class KeyFiles {
  /// A file lock fails instead of waiting if the same process holds it.
  private static final ReentrantLock IN_PROCESS = new ReentrantLock();

  /// Upper bound on the size of a master key file in any text encoding.
  private static final int MASTER_BYTES_MAX = 1_024;

  private static final String MASTER = "master.key";

  private final Path directory;
  private final Path keys;
  private final Path master;
  private final Path lockFile;

  /// Exists until the first key file is complete, so that a crash does not look like its loss.
  private final Path unwritten;

  private final SecureRandom random;

  private final Supplier<EncryptionKeys> encryption;

  KeyFiles(Path directory, SecureRandom random, Supplier<EncryptionKeys> encryption) {
    this.encryption = encryption;
    this.directory = directory;
    this.keys = directory.resolve("access-keys.json");
    this.master = directory.resolve(MASTER);
    this.lockFile = directory.resolve("access-keys.lock");
    this.unwritten = directory.resolve("access-keys.unwritten");
    this.random = random;
  }

  /// Returns a token that changes whenever the key file is replaced, or null if there is no file.
  @Nullable Object version() throws IOException {
    try {
      BasicFileAttributes file = Files.readAttributes(keys, BasicFileAttributes.class);
      return List.of(file.lastModifiedTime(), file.size(), String.valueOf(file.fileKey()));
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /// Reads the key file. Returns an empty key ring if there is no file.
  ///
  /// @throws IOException with a message for the operator if a file is corrupt
  KeyRing read() throws IOException {
    byte[] content;
    try {
      content = Files.readAllBytes(keys);
    } catch (NoSuchFileException e) {
      return KeyRing.NONE;
    } catch (IOException e) {
      throw unreadable(keys, e);
    }
    if (!Files.exists(master)) {
      throw new IOException(
          master + " is missing; without it the secrets in " + keys + " cannot be read");
    }
    try {
      return KeyFileFormat.parse(content, new SecretBox(masterKey(), random));
    } catch (IOException e) {
      throw new IOException(keys + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static IOException unreadable(Path file, IOException cause) {
    String reason =
        switch (cause) {
          case AccessDeniedException _ -> "permission denied";
          case NoSuchFileException _ -> "no such file";
          default -> String.valueOf(cause.getMessage());
        };
    return new IOException("cannot read " + file + ": " + reason, cause);
  }

  /// Whether keys were stored here, but their file is gone.
  boolean isLost() {
    return Files.exists(lockFile)
        && Files.exists(master)
        && !Files.exists(keys)
        && !Files.exists(unwritten);
  }

  /// Replaces the file atomically and durably.
  void write(KeyRing all) throws IOException {
    createMasterKey();
    byte[] content = KeyFileFormat.format(all, new SecretBox(masterKey(), random));
    replace(keys, content);
  }

  private void replace(Path file, byte[] content) throws IOException {
    try {
      DurableFiles.replace(
          file, DurableFiles.PRIVATE, next -> transferOwnership(Files.write(next, content)));
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  /// Runs `change` under a lock that excludes all other writers.
  void exclusively(Change change) throws IOException {
    createKeyDirectory();
    if (!Files.exists(keys) && !isLost() && !Files.exists(unwritten)) {
      Files.write(unwritten, new byte[0]);
      DurableDirectories.sync(directory);
    }
    IN_PROCESS.lock();
    try (LockFile lock = LockFile.open(lockFile)) {
      lock.lock();
      transferOwnership(lockFile);
      change.run();
      if (Files.exists(keys)) {
        DurableFiles.delete(unwritten);
      }
    } finally {
      IN_PROCESS.unlock();
    }
  }

  /// A modification of the key files.
  interface Change {
    void run() throws IOException;
  }

  private void createKeyDirectory() throws IOException {
    Path parent = Objects.requireNonNull(directory.toAbsolutePath().getParent());
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(parent);
      Files.createDirectory(directory, DurableFiles.permissions(directory, "rwx------"));
      transferOwnership(directory);
    }
    DurableDirectories.sync(parent);
  }

  private void createMasterKey() throws IOException {
    if (!Files.exists(master, LinkOption.NOFOLLOW_LINKS)) {
      byte[] key = new byte[SecretBox.KEY_BYTES];
      random.nextBytes(key);
      replace(master, Base64.getEncoder().encode(key));
    }
  }

  byte[] masterKey() throws IOException {
    return masterKey(master);
  }

  /// Reads a master key, which may be another node's and may be encrypted.
  byte[] masterKey(Path file) throws IOException {
    return masterKey(file.toString(), content(file));
  }

  /// @param file names the content in errors
  byte[] masterKey(String file, byte[] content) throws IOException {
    byte[] key = encryption.get().decrypt(MASTER, decode(file, content));
    if (key.length != SecretBox.KEY_BYTES) {
      throw new IOException(file + " does not contain a " + SecretBox.KEY_BYTES + "-byte key");
    }
    return key;
  }

  /// Returns the ID of the key that encrypts the master key, or null if it is plain or absent.
  @Nullable String encryptingKey() throws IOException {
    return Files.exists(master)
        ? EncryptionKey.idIn(MASTER, decode(master.toString(), content(master)))
        : null;
  }

  void encryptMasterKey(EncryptionKey key) throws IOException {
    if (Files.exists(master) && !key.id().equals(encryptingKey())) {
      exclusively(
          () -> replace(master, Base64.getEncoder().encode(key.encrypt(MASTER, masterKey()))));
    }
  }

  private static byte[] content(Path master) throws IOException {
    try (InputStream in = Files.newInputStream(master)) {
      return in.readNBytes(MASTER_BYTES_MAX);
    } catch (IOException e) {
      throw unreadable(master, e);
    }
  }

  private static byte[] decode(String master, byte[] content) throws IOException {
    try {
      return Base64.getDecoder().decode(StrictText.decode(master, content).strip());
    } catch (IllegalArgumentException e) {
      throw new IOException(master + " is not valid Base64", e);
    }
  }

  /// Transfers a new file to the owner of the data directory. Root may add keys for a server that
  /// runs as another user, and that user must be able to read them.
  private void transferOwnership(Path created) throws IOException {
    Path dataDirectory = Objects.requireNonNull(directory.toAbsolutePath().getParent());
    UserPrincipal owner = Files.getOwner(dataDirectory);
    if (!Files.getOwner(created).equals(owner)) {
      try {
        Files.setOwner(created, owner);
      } catch (FileSystemException e) {
        // Only root can change ownership. Any other user is the one who will read the file.
        return;
      }
    }
  }
}
