package dev.evenkeel.node.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.RestoreSource;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.status.EncryptionStatus;
import dev.evenkeel.control.status.EncryptionStatus.Storage;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.KeySource;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.runtime.S3Bucket;
import dev.evenkeel.platform.runtime.S3ObjectStore;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.service.archive.ForeignArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The encryption keys of a process or an offline command. The file `keys/encryption-key` in the
/// data directory has the ID of the key that the node last used. Thread-safe.
public final class NodeEncryption implements EncryptedStore.Keys {
  private static final String RECORD = "encryption-key";

  private final Settings settings;
  private final Path directory;
  private final ReentrantLock recording = new ReentrantLock();
  private volatile EncryptionKeys current;
  private volatile String recorded = "";
  private volatile String problem = "";

  /// Changes nothing.
  ///
  /// @throws CommandException if the keys cannot be loaded, or the data directory needs another one
  public NodeEncryption(Settings settings) throws CommandException {
    this.settings = settings;
    this.directory = settings.dataDirectory().toAbsolutePath().resolve(DataDirectory.KEYS);
    try {
      this.current = load();
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private EncryptionKeys load() throws IOException {
    EncryptionKeys keys = settings.get(EncryptionSettings.ENCRYPTION_KEYS).load();
    for (String id : needed()) {
      if (keys.find(id) == null) {
        throw new IOException(
            "the data directory needs the encryption key "
                + id
                + "; pass --encryption-keys with a file that has it");
      }
    }
    return keys;
  }

  private List<String> needed() {
    List<String> ids = new ArrayList<>();
    try {
      if (settings.usesDisk()) {
        Optional.ofNullable(AccessKeys.encryptingKeyIn(directory)).ifPresent(ids::add);
        ids.add(Files.readString(directory.resolve(RECORD)).strip());
      }
    } catch (IOException _) {
      // A damaged master key is reported when it is used, and the archive has its own record.
    }
    return ids.stream().filter(id -> id.matches("[0-9a-f]{16}")).toList();
  }

  @Override
  public EncryptionKeys current() {
    return current;
  }

  @Override
  public String problem() {
    return problem;
  }

  @Override
  public void record(EncryptionKey key) throws IOException {
    recording.lock();
    try {
      if (settings.usesDisk() && !recorded.equals(key.id())) {
        Files.createDirectories(directory, DurableFiles.permissions(directory, "rwx------"));
        DurableDirectories.sync(settings.dataDirectory());
        DurableFiles.replace(directory.resolve(RECORD), (key.id() + "\n").getBytes(UTF_8));
        recorded = key.id();
      }
    } finally {
      recording.unlock();
    }
  }

  public AccessKeys openAccessKeys() throws IOException {
    return AccessKeys.open(directory, RealEnvironment.CLOCK, this::current);
  }

  public EncryptedStore wrap(ObjectStore archive) {
    return new EncryptedStore(archive, this, RealEnvironment.CLOCK);
  }

  public EncryptionStatus.Options status(@Nullable EncryptedStore archive) {
    return new EncryptionStatus.Options(
        archive,
        settings.get(EncryptionSettings.ENCRYPTED_VOLUMES),
        settings.inMemory()
            ? Storage.MEMORY
            : settings.isArchiveConfigured()
                ? Storage.DATA_DIRECTORY_AND_ARCHIVE
                : Storage.DATA_DIRECTORY);
  }

  /// Opens the archives that restores may read. Their key file is read at each use, so it is needed
  /// only then.
  public Map<String, ObjectStore> openSources(Lifecycle lifecycle) {
    KeySource own = settings.get(BackupSettings.RESTORE_SOURCES_KEYS);
    Map<String, ObjectStore> sources = new TreeMap<>();
    settings
        .get(BackupSettings.RESTORE_SOURCES)
        .forEach((name, source) ->
            sources.put(
                name,
                new ForeignArchive(
                    open(source, lifecycle),
                    () -> own instanceof KeySource.None ? current : own.load())));
    return sources;
  }

  private ObjectStore open(RestoreSource source, Lifecycle lifecycle) {
    return source.location() instanceof ArchiveLocation.Bucket(var name, var prefix, var endpoint)
        ? lifecycle.add(
            new S3ObjectStore(
                new S3Bucket(
                    name,
                    prefix,
                    endpoint,
                    new S3Bucket.Source(source.region(), source.profile()))))
        : Objects.requireNonNull(ArchiveWiring.open(source.location(), settings, lifecycle));
  }

  public void start(TaskRunner runner, @Nullable EncryptedStore archive, AccessKeys accessKeys) {
    KeySource source = settings.get(EncryptionSettings.ENCRYPTION_KEYS);
    if (source instanceof KeySource.None) {
      return;
    }
    runner.start(
        BackgroundTask.every("encryption-key-reloader", source.reloadInterval(), this::reload));
    if (archive != null) {
      runner.start(
          BackgroundTask.every("archive-key-check", Duration.ofSeconds(5), archive::requireKeys));
    }
    runner.start(
        BackgroundTask.every(
            "master-key-encrypter",
            Duration.ofSeconds(1),
            () -> {
              @Nullable EncryptionKey active = current.active();
              if (active != null) {
                record(active);
                accessKeys.encryptMasterKey(active);
              }
            }));
  }

  private void reload() throws IOException {
    try {
      current = load();
      problem = "";
    } catch (IOException e) {
      problem = "cannot reload the encryption keys, so a restart would fail: " + e.getMessage();
      throw e;
    }
  }
}
