package dev.evenkeel.engine.rpc;

/// The reason that a handshake between two nodes was rejected.
///
/// @param byPeer whether the peer rejected this node
/// @param message a one-sentence explanation for the operator, identical on both sides
public record HandshakeRejection(Reason reason, boolean byPeer, String message) {
  /// Whether the peer has shown that this node runs on an old copy of its data directory.
  public boolean isOldCopy() {
    return reason == Reason.STALE_START_COUNT && byPeer;
  }

  /// Whether this process has found that it must not start yet.
  public boolean isBesideOldVersion() {
    return reason == Reason.OLD_VERSION && !byPeer;
  }

  /// Rejection reasons and their codes on the wire.
  public enum Reason {
    /// The nodes belong to different regions or clusters.
    OTHER_REGION(1),
    /// The peer has the same identity as this node, so one of them runs on a copy of the data
    /// directory.
    OWN_IDENTITY(2),
    /// Another process with the same identity is still responsive. One of them runs on a copy of
    /// the data directory.
    CLONED(3),
    /// The identity is already known with a higher start count, or with the same one from another
    /// process, so the node runs on an old copy of its data directory.
    STALE_START_COUNT(4),
    /// Another data directory is connected under the same node number.
    NUMBER_TAKEN(5),
    /// The nodes have no cluster version in common.
    UNKNOWN_VERSION(6),
    /// The address or the certificate belongs to a different node.
    OTHER_NODE(7),
    /// A recovery has replaced the cluster of the rejected node.
    REPLACED(8),
    /// The peer runs an earlier release, at a cluster version that this one does not run at.
    OLD_VERSION(9);

    private final int number;

    Reason(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }

    /// Decodes a reason. An unknown code comes from a newer release and is treated as a version
    /// mismatch.
    static Reason of(int number) {
      for (Reason reason : values()) {
        if (reason.number == number) {
          return reason;
        }
      }
      return UNKNOWN_VERSION;
    }
  }
}
