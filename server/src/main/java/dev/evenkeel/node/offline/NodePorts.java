package dev.evenkeel.node.offline;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.node.directory.RosterFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds out whether other nodes are running, for the commands that work on a stopped one. Methods
/// block.
///
/// @param stopped the nodes that the operator knows to be stopped
record NodePorts(Path home, MemberSettings member, Set<Integer> stopped) {
  private static final int CONNECT_MILLIS = 2_000;

  /// A node waits longer than this for a hello. A proxy closes sooner if its node refuses the
  /// connection.
  private static final int HOLD_MILLIS = 2_000;

  /// Fails if a node other than the given ones is running.
  void requireStoppedExcept(Collection<Integer> own, String advice) throws IOException {
    Roster roster = new RosterFile(home).read();
    Map<Integer, Roster.Location> others = new TreeMap<>(roster.nodes());
    member
        .nodes()
        .forEach((node, peer) ->
            others.put(node, new Roster.Location(peer.zone(), peer.host(), peer.port())));
    others.keySet().removeAll(roster.removed());
    own.forEach(others::remove);
    for (Map.Entry<Integer, Roster.Location> other : others.entrySet()) {
      requireStopped(other.getKey(), other.getValue(), advice);
    }
  }

  /// Fails if a node runs at the address that this one had before.
  void requireOriginalStopped(String advice) throws IOException {
    Roster.@Nullable Location before = new RosterFile(home).read().nodes().get(member.number());
    if (before != null) {
      requireStopped(member.number(), before, advice);
    }
  }

  private void requireStopped(int node, Roster.Location location, String advice)
      throws IOException {
    if (!stopped.contains(node) && isRunning(location)) {
      throw new IOException(
          "node "
              + node
              + " is running at "
              + location.address()
              + "; "
              + advice
              + ". If only a proxy listens there, pass --stopped "
              + node);
    }
  }

  private static boolean isRunning(Roster.Location node) {
    Socket socket = new Socket();
    try (socket) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
      socket.setSoTimeout(HOLD_MILLIS);
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException && socket.isConnected();
    }
  }
}
