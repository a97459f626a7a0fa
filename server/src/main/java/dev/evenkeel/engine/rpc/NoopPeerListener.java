package dev.evenkeel.engine.rpc;

/// A peer listener that ignores all events. Used until a real listener is set.
final class NoopPeerListener implements PeerListener {
  @Override
  public void connected(long identity) {}

  @Override
  public void disconnected(long identity) {}
}
