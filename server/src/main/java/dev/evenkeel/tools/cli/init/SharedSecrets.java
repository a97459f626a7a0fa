package dev.evenkeel.tools.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The secrets of which every node and router has a copy. The originals are in `ca`.
///
/// @param keyFile the content of the key file; null if the operator distributes it
/// @param proxySecret null in the directory of an earlier release
record SharedSecrets(@Nullable String keyFile, @Nullable String proxySecret) {
  static final String KEY_FILE = "ca/archive.keys";
  private static final String PROXY_SECRET = "ca/proxy.secret";

  /// It is outside `tls`, which `install` overwrites, because the machine's file may have newer
  /// keys.
  private static final String OWN_KEY_FILE = "archive.keys";

  private static final String OWN_PROXY_SECRET = "tls/proxy.secret";
  private static final String KEYS_SETTING = EncryptionSettings.ENCRYPTION_KEYS.name();
  private static final String PROXY_SETTING = SecuritySettings.PROXY_SECRET_FILE.name();
  private static final int PROXY_SECRET_BYTES = 20;

  /// The line of a configuration file that names the proxy secret.
  static final String PROXY_LINE =
      ConfigurationFiles.property(PROXY_SETTING, ownPath(OWN_PROXY_SECRET));

  /// Generates the secrets and adds their settings to the inventory. Writes no file.
  ///
  /// @param keptKeys the key file of another cluster, or null
  static SharedSecrets ofNewCluster(Path root, Inventory inventory, @Nullable Path keptKeys)
      throws CommandException {
    @Nullable String keyFile = null;
    if (!inventory.settings().containsKey(KEYS_SETTING)) {
      // A server rejects a key file inside its archive.
      Map<String, String> settings = new HashMap<>(inventory.settings());
      settings.put(KEYS_SETTING, root.resolve(KEY_FILE).toAbsolutePath().toString());
      try {
        var _ = SettingsReader.readFlags(settings);
      } catch (CommandException _) {
        throw CommandException.usage(
            root + " must be outside the archive and any data directory; pass another --dir");
      }
      keyFile = new String(keys(keptKeys).toFile(), UTF_8);
      inventory.settings().put(KEYS_SETTING, ownPath(OWN_KEY_FILE));
    } else if (keptKeys != null) {
      throw CommandException.usage("--keep-encryption-keys cannot be used with --encryption-keys");
    }
    inventory.settings().put(PROXY_SETTING, ownPath(OWN_PROXY_SECRET));
    return new SharedSecrets(keyFile, newProxySecret());
  }

  /// Returns keys of which one is active.
  private static EncryptionKeys keys(@Nullable Path kept) throws CommandException {
    try {
      EncryptionKeys keys =
          kept == null
              ? EncryptionKeys.NONE.plus(EncryptionKey.generate())
              : new KeySource.File(kept).load();
      return keys.active() == null ? keys.activating(keys.all().getLast()) : keys;
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private static String newProxySecret() {
    byte[] bytes = new byte[PROXY_SECRET_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes) + "\n";
  }

  private static String ownPath(String name) {
    return CustomSettings.DIRECTORY + "/" + name;
  }

  static boolean hasKeyFile(Inventory inventory) {
    return ownPath(OWN_KEY_FILE).equals(inventory.settings().get(KEYS_SETTING));
  }

  static boolean hasProxySecret(Inventory inventory) {
    return inventory.settings().containsKey(PROXY_SETTING);
  }

  static SharedSecrets read(Path root, Inventory inventory) throws IOException {
    return new SharedSecrets(
        hasKeyFile(inventory) ? Files.readString(root.resolve(KEY_FILE)) : null,
        hasProxySecret(inventory) ? Files.readString(root.resolve(PROXY_SECRET)) : null);
  }

  /// Returns the secret for the load balancer. If an earlier release wrote the directory, this adds
  /// a secret to it and to the inventory, which the caller must save.
  static String provideProxySecret(Path root, Inventory inventory) throws IOException {
    if (!hasProxySecret(inventory)) {
      String secret = newProxySecret();
      PrivateFiles.replace(root.resolve(PROXY_SECRET), secret);
      for (Machine machine : inventory.all()) {
        Path settings = root.resolve(machine.name()).resolve(ClusterDirectory.SETTINGS);
        if (Files.exists(settings)) {
          PrivateFiles.replace(settings.resolveSibling(OWN_PROXY_SECRET), secret);
          PrivateFiles.replace(
              settings, Files.readString(settings).stripTrailing() + "\n" + PROXY_LINE + "\n");
        }
      }
      inventory.settings().put(PROXY_SETTING, ownPath(OWN_PROXY_SECRET));
    }
    return Files.readString(root.resolve(PROXY_SECRET)).strip();
  }

  void writeOriginals(Path root) throws IOException {
    write(root.resolve(KEY_FILE), root.resolve(PROXY_SECRET));
  }

  void writeCopies(Path home) throws IOException {
    write(home.resolve(OWN_KEY_FILE), home.resolve(OWN_PROXY_SECRET));
  }

  private void write(Path keys, Path proxy) throws IOException {
    if (keyFile != null) {
      PrivateFiles.create(keys, keyFile);
    }
    if (proxySecret != null) {
      PrivateFiles.create(proxy, proxySecret);
    }
  }
}
