package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;
import java.util.Arrays;

/// What a process knows about the cluster that it belongs to.
///
/// @param id the cluster's unique ID; empty in the stages `NEW` and `UNIDENTIFIED`
/// @param versionMin the cluster version that every peer must support
public record ClusterIdentity(Stage stage, String id, int versionMin) {
  public static final ClusterIdentity NEW = new ClusterIdentity(Stage.NEW, "", Feature.UNRECORDED);

  public static final ClusterIdentity UNIDENTIFIED =
      new ClusterIdentity(Stage.UNIDENTIFIED, "", Feature.UNRECORDED);

  /// How far a process has got in joining a cluster.
  public enum Stage {
    /// The process runs on data that a release without cluster IDs wrote.
    UNIDENTIFIED(0),

    /// The process has no data and joins the first cluster that addresses it.
    NEW(1),

    /// The cluster has an ID, but its system partition may not exist yet.
    BOOTSTRAPPING(2),

    /// The cluster exists and must never be bootstrapped again.
    MEMBER(3);

    private final int number;

    Stage(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }

    /// Decodes a wire value. An unknown value comes from a newer release's cluster.
    static Stage of(int number) {
      return Arrays.stream(values()).filter(each -> each.number == number).findAny().orElse(MEMBER);
    }
  }

  public boolean hasId() {
    return !id.isEmpty();
  }

  /// Whether the process has never been part of a running cluster.
  public boolean isEmpty() {
    return stage == Stage.NEW || stage == Stage.BOOTSTRAPPING;
  }

  /// Whether the two are known to be different clusters.
  boolean conflictsWith(ClusterIdentity other) {
    return hasId() && other.hasId() && !id.equals(other.id);
  }

  boolean replaces(ClusterIdentity other) {
    return ClusterId.parse(id).replaces(ClusterId.parse(other.id));
  }

  /// Whether `evenkeel recover` has formed this cluster.
  public boolean isRecovered() {
    return ClusterId.parse(id).recoveries() > 0;
  }

  public ClusterIdentity requiring(int version) {
    return new ClusterIdentity(stage, id, Math.max(versionMin, version));
  }
}
