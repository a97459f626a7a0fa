package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.admin.RestoreReport;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Operator actions on the cluster's nodes and replicas, based on this process's view. All methods
/// block. If an action is not possible, they throw a ValidationException with the reason.
public interface Fleet {
  List<NodeList.Node> nodes();

  /// Returns the running and recently finished jobs.
  List<JobStatus> jobs();

  /// Computes the cluster's health.
  HealthVerdict health();

  /// Returns the reason why the node must not be stopped now, or null if it is safe to stop.
  @Nullable String reasonUnsafeToStop(int node);

  /// Like [#reasonUnsafeToStop], but if the node is safe to stop, no other node is until this one
  /// has restarted or the duration has passed.
  @Nullable String reserveStop(int node, Duration duration);

  /// Ends the node's permission to stop, if it has one.
  void cancelStop(int node);

  /// Moves a node's replicas to other nodes.
  ///
  /// @param isDryRun whether to report the plan without executing it
  Plan drain(int node, boolean isDryRun);

  /// Cancels a drain, so that the node keeps its replicas.
  Plan keep(int node, boolean isDryRun);

  /// Removes a permanently offline node from the cluster.
  ///
  /// @param isLost whether to remove the node even if groups still depend on it, treating its data
  ///   as lost
  Plan remove(int node, boolean isLost, boolean isDryRun);

  /// Moves a partition's replica from one node to another.
  Plan move(long partition, int from, int to, boolean isDryRun);

  /// Clears this process's route cache. Requests look the routes up again; there is no other
  /// effect.
  Plan forgetRoutes(boolean isDryRun);

  /// Restores another region's tables from the archive.
  ///
  /// @param region the source region's ID; may be empty if the archive holds only one region
  /// @param atMillis the restore time in epoch milliseconds, or null for the latest possible time
  /// @param masterKey the content of a lost node's `master.key`, or empty
  Plan restore(String region, @Nullable Long atMillis, byte[] masterKey, boolean isDryRun);

  /// Transfers leadership of a partition to another node.
  Plan transferLeadership(long partition, int to, boolean isDryRun);

  /// The action taken, or the action that a dry run would take.
  ///
  /// @param job the number of the job that performs it, or 0 if it is already complete
  /// @param message a human-readable description
  /// @param restore null unless the action is a restore
  record Plan(long job, String message, @Nullable RestoreReport restore) {
    public Plan(long job, String message) {
      this(job, message, null);
    }
  }
}
