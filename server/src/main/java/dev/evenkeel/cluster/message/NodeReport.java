package dev.evenkeel.cluster.message;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The status that a node reports in each heartbeat.
///
/// @param zone the node's zone
/// @param replicas the number of replicas on the node
/// @param bytes the size of the items in those replicas, as of a few seconds ago
/// @param busy client throughput of the busiest partitions, in half units per second by group
/// @param shed the tables that the node is throttling, by ID, with the share of requests that it
///   serves in thousandths
/// @param map the node's role in distributing the partition map
/// @param admits whether the node is a global admission control server
/// @param archiveReport null if the node does not archive
/// @param version [#VERSION], or 0 if the node has not reported yet
/// @param lossy whether other nodes should lead, because the node is shutting down, its network is
///   slow or losing packets, or clients' failures point to it
/// @param spareBytes the free disk space beyond the node's reserve; negative while the reserve is
///   in use
/// @param delays longest first
/// @param leaderRank a node with a lower rank should lead instead. Each node reports its own, so
///   leaders settle even while the settings differ.
/// @param heapBytes the maximum heap of the node's process, or 0 if it has not reported one
public record NodeReport(
    String zone,
    int replicas,
    long bytes,
    SortedMap<Long, Long> busy,
    SortedMap<Long, Long> shed,
    MapRole map,
    boolean admits,
    @Nullable ArchiveReport archiveReport,
    int version,
    boolean lossy,
    long spareBytes,
    List<NodeDelay> delays,
    int leaderRank,
    long heapBytes) {
  /// Distinguishes a report from the placeholder. The handshake negotiates the actual versions.
  public static final int VERSION = 3;

  /// The value in `shed` that represents 100 %.
  public static final long WHOLE_SHARE = 1_000;

  /// The placeholder for a node that has not reported yet.
  public static final NodeReport EMPTY =
      new NodeReport(
          "",
          0,
          0,
          new TreeMap<>(),
          new TreeMap<>(),
          MapRole.UNKNOWN,
          false,
          null,
          0,
          false,
          0,
          List.of(),
          0,
          0);

  /// Whether this is a node's own report and not the placeholder.
  public boolean isReported() {
    return version > 0;
  }

  public boolean hasReachedReserve() {
    return spareBytes < 0;
  }

  /// How a node learns where partitions are. The numbers are the wire values.
  public enum MapRole {
    /// The role of a node that has not reported yet. It receives routes but cannot be queried.
    UNKNOWN(0),
    /// Receives routes from leaders and serves queries from other nodes.
    SERVER(1),
    /// Queries the nodes that keep the map.
    CLIENT(2);

    private final int number;

    MapRole(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }

    /// Decodes a wire value. Unknown values map to [#UNKNOWN].
    static MapRole of(int number) {
      return switch (number) {
        case 1 -> SERVER;
        case 2 -> CLIENT;
        default -> UNKNOWN;
      };
    }
  }
}
