package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.util.concurrent.Executor;

/// A network in which every connection fails, for nodes that have no network configured.
///
/// @param listeners the executor that notifies listeners of the failure
record NoNetwork(Executor listeners) implements Network {
  private static final String REASON = "this node has no network configured";

  @Override
  public Listening listen(Acceptor acceptor) throws IOException {
    throw new IOException(REASON);
  }

  @Override
  public void connect(int node, ConnectionListener listener) {
    listeners.execute(() -> listener.closed(new IOException(REASON)));
  }
}
