package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.toggle;

import dev.evenkeel.platform.encryption.KeySource;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The settings for the encryption of stored data.
public final class EncryptionSettings {
  static final SettingTopic TOPIC = new SettingTopic("Encryption");

  /// Its value is the source of the keys, even if that is the [#ENCRYPTION_KEYS_COMMAND].
  public static final SettingKey<KeySource> ENCRYPTION_KEYS =
      TOPIC.add(
          optional("encryption-keys", "FILE", EncryptionSettings::keyFile).compared(),
          "Encrypt the archive and the stored secrets with the keys in this file.");

  public static final SettingKey<KeySource> ENCRYPTION_KEYS_COMMAND =
      TOPIC.add(
          optional(
              "encryption-keys-command", "COMMAND", value -> new KeySource.Command(value.value())),
          "Shell command that prints the key file, instead of --encryption-keys.");

  public static final SettingKey<Boolean> ENCRYPTED_VOLUMES =
      TOPIC.add(
          toggle("encrypted-volumes"),
          "Declare that the data directory is on an encrypted volume. Evenkeel cannot verify this.");

  private EncryptionSettings() {}

  static void resolve(SettingsReader reader) throws CommandException {
    if (reader.get(ServerSettings.IN_MEMORY) || !reader.get(TestSettings.REGIONS).isEmpty()) {
      reader.reject(
          " cannot be used with --in-memory or --regions",
          ENCRYPTION_KEYS,
          ENCRYPTION_KEYS_COMMAND);
    }
    if (reader.isSet(ENCRYPTION_KEYS)) {
      reader.reject(" cannot be used with --encryption-keys", ENCRYPTION_KEYS_COMMAND);
    }
    reader.setDefault(
        ENCRYPTION_KEYS,
        Objects.requireNonNullElse(reader.find(ENCRYPTION_KEYS_COMMAND), new KeySource.None()));
    reader.setDefault(BackupSettings.RESTORE_SOURCES_KEYS, new KeySource.None());
    var data = new ArchiveLocation.Directory(reader.get(ServerSettings.DATA_DIR));
    var stored =
        Map.of("the archive", reader.get(BackupSettings.ARCHIVE), "the data directory", data);
    for (SettingKey<KeySource> key :
        List.of(ENCRYPTION_KEYS, BackupSettings.RESTORE_SOURCES_KEYS)) {
      if (reader.get(key) instanceof KeySource.File(var path)) {
        for (var places : List.of(stored, reader.get(IntegrationSettings.BUCKETS))) {
          String place = BucketSettings.exposing(places, new ArchiveLocation.Directory(path));
          if (place != null) {
            throw reader.error(key, " must not be inside " + place);
          }
        }
      }
    }
  }

  static KeySource keyFile(SettingValue path) throws CommandException {
    return new KeySource.File(path.path().toAbsolutePath());
  }
}
