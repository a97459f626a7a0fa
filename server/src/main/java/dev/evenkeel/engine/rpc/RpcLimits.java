package dev.evenkeel.engine.rpc;

/// Limits on the resources used per peer.
///
/// @param callsMax maximum number of pending calls to one peer, and also of pending requests from
///   it
/// @param callBytesMax maximum total size of the pending requests to one peer, if messages are
///   serialized
/// @param inboxMax maximum number of messages and requests queued for one in-process receiver
public record RpcLimits(int callsMax, long callBytesMax, int inboxMax) {
  public static final RpcLimits DEFAULT = new RpcLimits(8_192, 64L << 20, 16_384);

  public RpcLimits {
    if (callsMax < 1 || callBytesMax < 1 || inboxMax < 1) {
      throw new IllegalArgumentException("RPC limits must be at least 1");
    }
  }
}
