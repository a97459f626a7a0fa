package dev.evenkeel.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The startup settings of a node. Read one with [#get]; the most common ones also have a method.
///
/// @param values the parsed values and the defaults, by name
/// @param member this node's settings in a multi-node cluster, or null for a single-process cluster
/// @param buckets the buckets for exports and imports
/// @param shown the settings that were set explicitly, by name and without secrets
public record Settings(
    Map<String, @Nullable Object> values,
    @Nullable MemberSettings member,
    BucketSettings buckets,
    SecuritySettings.Secrets secrets,
    Map<String, SettingValue> shown) {
  public Settings {
    values = Collections.unmodifiableMap(values);
  }

  /// Returns the value of a setting that is set or has a default.
  public <T> T get(SettingKey<T> key) {
    return Objects.requireNonNull(find(key), key.name());
  }

  /// Returns the value of a setting, or null if it has none.
  public <T> @Nullable T find(SettingKey<T> key) {
    return key.in(values);
  }

  /// Whether a setting was configured explicitly.
  public boolean isConfigured(SettingKey<?> key) {
    return shown.containsKey(key.name());
  }

  /// Returns a copy with one other value. It is not validated, and changes no other default.
  public <T> Settings with(SettingKey<T> key, @Nullable T value) {
    Map<String, @Nullable Object> changed = new HashMap<>(values);
    changed.put(key.name(), value);
    return new Settings(changed, member, buckets, secrets, shown);
  }

  /// Returns the settings of one of the [#regions].
  public Settings ofRegion(String name, Path directory) {
    boolean hasOwnArchive = archive().equals(defaultArchive(dataDirectory()));
    return with(ServerSettings.REGION, name)
        .with(ServerSettings.PORT, port() == 0 ? 0 : port() + regions().indexOf(name))
        .with(ServerSettings.DATA_DIR, directory)
        .with(BackupSettings.ARCHIVE, hasOwnArchive ? defaultArchive(directory) : archive())
        .with(TestSettings.INIT, name.equals(region()) ? get(TestSettings.INIT) : List.of())
        .with(TestSettings.REGIONS, List.of());
  }

  public String bind() {
    return get(ServerSettings.BIND);
  }

  public int port() {
    return get(ServerSettings.PORT);
  }

  /// With [#inMemory], only the access keys are read from this directory.
  public Path dataDirectory() {
    return get(ServerSettings.DATA_DIR);
  }

  public boolean inMemory() {
    return get(ServerSettings.IN_MEMORY);
  }

  public String region() {
    return get(ServerSettings.REGION);
  }

  /// The regions that this process runs, starting with [#region]; empty if it runs only one.
  public List<String> regions() {
    return get(TestSettings.REGIONS);
  }

  /// The number of storage nodes in a single-process cluster.
  public int zones() {
    return get(NodeSettings.ZONES);
  }

  public ArchiveLocation archive() {
    return get(BackupSettings.ARCHIVE);
  }

  /// The TLS files for client connections, or null for plain HTTP.
  public @Nullable ServerTls tls() {
    @Nullable Path certificate = find(SecuritySettings.CERT);
    return certificate == null ? null : new ServerTls(certificate, get(SecuritySettings.KEY));
  }

  /// Whether this process is a router, which stores nothing.
  public boolean isRouterOnly() {
    return member != null && member.isRouterOnly();
  }

  /// Whether the process keeps data in its data directory.
  public boolean usesDisk() {
    return !inMemory() && !isRouterOnly();
  }

  /// Whether the archive location was configured explicitly.
  public boolean isArchiveConfigured() {
    return !archive().equals(new ArchiveLocation.None())
        && !archive().equals(defaultArchive(inMemory() ? null : dataDirectory()));
  }

  /// Returns the default archive location of a single-process cluster.
  ///
  /// @param dataDirectory the data directory, or null for an in-memory cluster
  public static ArchiveLocation defaultArchive(@Nullable Path dataDirectory) {
    return dataDirectory == null
        ? new ArchiveLocation.Memory()
        : new ArchiveLocation.Directory(dataDirectory.resolve("archive").toAbsolutePath());
  }

  /// Omits the secrets.
  @Override
  public String toString() {
    return "Settings" + shown;
  }
}
