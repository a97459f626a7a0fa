package dev.evenkeel.engine.rpc;

/// Encodes node identities. The upper 16 bits are the node number, which determines its address.
/// The lower 48 bits are the incarnation of its data directory. A node that loses its data returns
/// with the same number and a new incarnation.
public final class NodeIdentity {
  /// Exclusive upper bound of node numbers.
  public static final int NODES_MAX = 1 << 16;

  private static final int INCARNATION_BITS = 48;
  private static final long INCARNATION_MASK = (1L << INCARNATION_BITS) - 1;

  private NodeIdentity() {}

  /// @param node 0 to [#NODES_MAX], exclusive
  /// @param incarnation 0 to 2^48, exclusive
  public static long of(int node, long incarnation) {
    if (node < 0 || node >= NODES_MAX || (incarnation & ~INCARNATION_MASK) != 0) {
      throw new IllegalArgumentException(
          "invalid identity: node " + node + ", incarnation " + incarnation);
    }
    return (long) node << INCARNATION_BITS | incarnation;
  }

  public static int node(long identity) {
    return (int) (identity >>> INCARNATION_BITS);
  }

  public static long incarnation(long identity) {
    return identity & INCARNATION_MASK;
  }

  /// Formats an identity for display, for example `3-00000000002a`.
  public static String text(long identity) {
    String digits = Long.toHexString(incarnation(identity) | 1L << INCARNATION_BITS);
    return node(identity) + "-" + digits.substring(1);
  }
}
