package dev.evenkeel.api.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The nodes of the region and what they have, as this process knows it. All methods block; each
/// throws a ValidationException that says why something cannot be done.
public interface Fleet {
  List<Node> nodes();

  /// What is under way, and what has ended lately.
  List<Work> jobs();

  /// Why the node must not be stopped now; null if it is safe to stop.
  @Nullable String whyIndispensable(int node);

  /// Has a node give its replicas to others.
  ///
  /// @param isDry only says what would be done
  Plan drain(int node, boolean isDry);

  /// Has it keep what it has.
  Plan keep(int node, boolean isDry);

  /// Takes a node that is gone for good out of the region.
  ///
  /// @param isLost though others count on it: what it has is lost
  Plan remove(int node, boolean isLost, boolean isDry);

  /// Has a partition's replica go from one node to another.
  Plan move(long partition, int from, int to, boolean isDry);

  /// Has this process forget where partitions are: requests find that out again, and nothing else
  /// notices.
  Plan forgetRoutes(boolean isDry);

  /// Brings the tables of another region back, out of the archive.
  ///
  /// @param region its id; empty where the archive has only one
  /// @param atMillis as they were then, ms since 1970; null: as late as possible
  Plan restore(String region, @Nullable Long atMillis, boolean isDry);

  /// Has another node lead a partition.
  Plan lead(long partition, int to, boolean isDry);

  /// @param address where it listens for others; empty where all are in one process
  /// @param state `here`, `away`, `leaving` where it gives its replicas to others, `full` or `slow`
  ///   where its disk is so, `routes` where it has no replicas
  /// @param replicas that it has
  /// @param leads how many groups it leads
  /// @param bytes of items in its replicas
  record Node(
      int number, String zone, String address, String state, int replicas, int leads, long bytes) {}

  /// A job, as it is shown.
  ///
  /// @param table empty where it is about a node
  /// @param partition 0 where it is about a node
  /// @param from a node's number; 0 for none, as `to`
  /// @param done how much of `total`: bytes of a partition that moves, replicas of a node
  record Work(
      long number,
      String kind,
      String table,
      long partition,
      int from,
      int to,
      String state,
      long done,
      long total,
      long sinceMillis,
      String reason) {}

  /// What is done, or would be.
  ///
  /// @param job number of the job that does it; 0 where it is done
  /// @param sentence for people
  record Plan(long job, String sentence) {}
}
