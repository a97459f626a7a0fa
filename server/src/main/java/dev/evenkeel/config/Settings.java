package dev.evenkeel.config;

import dev.evenkeel.data.model.CapacityMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The startup settings of a node.
///
/// @param bind the address or host name to listen on
/// @param port the port to listen on; 0 picks a free port
/// @param dataDirectory the directory for data and access keys; with `inMemory`, only the access
///   keys are read from it
/// @param inMemory whether all data is kept in memory and lost when the process exits
/// @param region the region name used in ARNs and signatures
/// @param zones the number of availability zones, each a storage node in this process; ignored in a
///   multi-node cluster
/// @param indexWait the maximum time that a global index read waits for earlier writes to reach the
///   index
/// @param partitions the minimum number of partitions of new tables and global indexes
/// @param partitionBytesMax the size at which a partition is split; 0 for no limit
/// @param copiedPerSecond the maximum bytes per second that each node fetches to rebuild replicas
/// @param shardLifetime zero if shards do not roll over; null for the default
/// @param ttlDelay how long an expired item stays
/// @param capacity whether table throughput limits are enforced
/// @param archive where backups are stored
/// @param archiveLimits the archive's size limits
/// @param buckets the buckets for exports and imports
/// @param tls the TLS files for client connections, or null for plain HTTP
/// @param member this node's settings in a multi-node cluster, or null for a single-process cluster
/// @param corsOrigins origins besides loopback that may use a server without access keys, or `*`
/// @param keepsVersion whether a single-process cluster stays at its cluster version at startup
/// @param tablesMax the table quota
/// @param scrubInterval the length of a scrub cycle; zero disables scheduled cycles
/// @param scrubbedPerSecond the maximum bytes per second that this process reads for scrub
/// @param regions the regions that this process runs, starting with `region`; empty if it runs only
///   one
/// @param shown the settings that were set explicitly, by name and without secrets
public record Settings(
    String bind,
    int port,
    Path dataDirectory,
    boolean inMemory,
    String region,
    int zones,
    Duration indexWait,
    int partitions,
    long partitionBytesMax,
    long copiedPerSecond,
    Duration rebuildAfter,
    @Nullable Duration shardLifetime,
    Duration ttlDelay,
    CapacityMode capacity,
    ArchiveLocation archive,
    ArchiveLimits archiveLimits,
    BucketSettings buckets,
    FunctionSettings functions,
    @Nullable ServerTls tls,
    @Nullable MemberSettings member,
    SiteSettings sites,
    Set<String> corsOrigins,
    boolean keepsVersion,
    int tablesMax,
    Duration scrubInterval,
    long scrubbedPerSecond,
    MonitoringSettings monitoring,
    AccessSettings access,
    ProtectionSettings protection,
    TestSettings testing,
    List<String> regions,
    Map<String, SettingValue> shown) {
  /// The archive's subdirectory within the data directory of a single-process cluster.
  private static final String ARCHIVE = "archive";

  /// Returns the default archive location of a single-process cluster.
  ///
  /// @param dataDirectory the data directory, or null for an in-memory cluster
  public static ArchiveLocation defaultArchive(@Nullable Path dataDirectory) {
    return dataDirectory == null
        ? new ArchiveLocation.Memory()
        : new ArchiveLocation.Directory(dataDirectory.resolve(ARCHIVE).toAbsolutePath());
  }

  /// Returns the settings of one of the `regions`.
  public Settings ofRegion(String name, Path directory) {
    return with(
        name,
        port == 0 ? 0 : port + regions.indexOf(name),
        directory,
        name.equals(region) ? testing : testing.withoutInit());
  }

  /// Returns the settings of the database of one access key.
  public Settings ofIsolated(String name) {
    return with(name, port, dataDirectory, testing);
  }

  private Settings with(String name, int ownPort, Path directory, TestSettings ownTesting) {
    return new Settings(
        bind,
        ownPort,
        directory,
        inMemory,
        name,
        zones,
        indexWait,
        partitions,
        partitionBytesMax,
        copiedPerSecond,
        rebuildAfter,
        shardLifetime,
        ttlDelay,
        capacity,
        inMemory || !archive.equals(defaultArchive(dataDirectory))
            ? archive
            : defaultArchive(directory),
        archiveLimits,
        buckets,
        functions,
        tls,
        member,
        sites,
        corsOrigins,
        keepsVersion,
        tablesMax,
        scrubInterval,
        scrubbedPerSecond,
        monitoring,
        access,
        protection,
        ownTesting,
        List.of(),
        shown);
  }

  /// Whether this process is a router, which stores nothing.
  public boolean isRouterOnly() {
    return member != null && member.isRouterOnly();
  }

  /// Whether the process keeps data in `dataDirectory`.
  public boolean usesDisk() {
    return !inMemory && !isRouterOnly();
  }

  /// Whether a setting was configured explicitly.
  public boolean isConfigured(SettingKey<?> key) {
    return shown.containsKey(key.name());
  }

  /// Whether the archive location was configured explicitly.
  public boolean isArchiveConfigured() {
    return !archive.equals(new ArchiveLocation.None())
        && !archive.equals(defaultArchive(inMemory ? null : dataDirectory));
  }
}
