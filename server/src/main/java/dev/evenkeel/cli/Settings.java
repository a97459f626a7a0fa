package dev.evenkeel.cli;

import dev.evenkeel.model.CapacityMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a node is told at start.
///
/// @param bind address or host name to listen on
/// @param port to listen on; 0 takes a free one
/// @param dataDirectory where data is kept, and access keys; only those are read where `inMemory`
/// @param inMemory whether everything is gone when the process ends
/// @param region as ARNs and signatures name it
/// @param zones availability zones of the region, each a storage node in this process; does not
///   count for a member
/// @param indexWait how long a read of a global index waits at most for what was committed before
///   it
/// @param partitions that new tables and global indexes have at least
/// @param partitionBytesMax what a partition may hold until it is split; 0 for any size
/// @param copiedPerSecond bytes that each node fetches at most to rebuild replicas
/// @param capacity whether tables are held to their throughput
/// @param archive where backups are
/// @param archiveLimits how much it may take
/// @param tls for clients; null: plain HTTP
/// @param member what a process is told that is one node of a region; null for a region that lives
///   in this process alone
/// @param corsOrigins origins besides loopback that may use a server without access keys, or `*`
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
    CapacityMode capacity,
    ArchivePlace archive,
    ArchiveLimits archiveLimits,
    @Nullable ServerTls tls,
    @Nullable RegionMember member,
    Set<String> corsOrigins) {
  /// How long a read of a global index waits in a region that lives in one process, if nothing else
  /// is said.
  public static final Duration INDEX_WAIT = Duration.ofMillis(100);

  /// What a partition may hold until it is split, if nothing else is said.
  public static final long PARTITION_BYTES_MAX = 10L << 30;

  /// What a node fetches in a second to rebuild replicas, if nothing else is said: requests keep
  /// nine tenths of the machine.
  public static final long COPIED_PER_SECOND =
      (4L << 20) * Runtime.getRuntime().availableProcessors();

  /// Where backups are within the data directory of a region that lives in one process.
  private static final String ARCHIVE = "archive";

  /// Allows no origins besides loopback.
  public Settings(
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
      CapacityMode capacity,
      ArchivePlace archive,
      ArchiveLimits archiveLimits,
      @Nullable ServerTls tls,
      @Nullable RegionMember member) {
    this(
        bind,
        port,
        dataDirectory,
        inMemory,
        region,
        zones,
        indexWait,
        partitions,
        partitionBytesMax,
        copiedPerSecond,
        capacity,
        archive,
        archiveLimits,
        tls,
        member,
        Set.of());
  }

  /// A region that lives in one process.
  public Settings(
      String bind, int port, Path dataDirectory, boolean inMemory, String region, int zones) {
    this(
        bind,
        port,
        dataDirectory,
        inMemory,
        region,
        zones,
        INDEX_WAIT,
        1,
        PARTITION_BYTES_MAX,
        COPIED_PER_SECOND,
        CapacityMode.AS_FOUNDED,
        archiveOf(inMemory ? null : dataDirectory),
        ArchiveLimits.DEFAULT,
        null,
        null);
  }

  /// Of a region that lives in one process, if nothing else is said.
  ///
  /// @param dataDirectory null for a region in memory
  static ArchivePlace archiveOf(@Nullable Path dataDirectory) {
    return dataDirectory == null
        ? new ArchivePlace.Memory()
        : new ArchivePlace.Folder(dataDirectory.resolve(ARCHIVE).toAbsolutePath());
  }

  /// Whether somebody said where the archive is.
  public boolean isArchiveTold() {
    return !archive.equals(new ArchivePlace.Nowhere())
        && !archive.equals(archiveOf(inMemory ? null : dataDirectory));
  }
}
