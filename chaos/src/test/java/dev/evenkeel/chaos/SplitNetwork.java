package dev.evenkeel.chaos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.opentest4j.TestAbortedException;

/// Network namespaces connected by a router that can silently drop packets in one direction, using
/// a rule on source and destination.
///
/// ```
/// namespace 1  10.0.1.2 ── veth ── 10.0.1.1 ┐
/// namespace 2  10.0.2.2 ── veth ── 10.0.2.1 ┤ router, also a namespace
/// namespace 3  10.0.3.2 ── veth ── 10.0.3.1 ┘
/// ```
///
/// None of the namespaces is connected to the host's network.
final class SplitNetwork implements AutoCloseable {
  private static final String PREFIX = "chaos-" + ProcessHandle.current().pid() + "-";
  private static final String ROUTER = PREFIX + "router";

  private final List<NetworkNamespace> networks = new ArrayList<>();
  private final Deque<String> namespaces = new ArrayDeque<>();

  /// The active cuts, as pairs of source and destination indexes.
  private final Deque<int[]> cuts = new ArrayDeque<>();

  private boolean losesPackets;

  private SplitNetwork() {}

  /// Creates the namespaces. Skips the test if that is not permitted.
  static SplitNetwork open(int count) throws IOException {
    SplitNetwork network = new SplitNetwork();
    try {
      network.addNamespace(ROUTER);
      run("ip", "netns", "exec", ROUTER, "sysctl", "-qw", "net.ipv4.ip_forward=1");
      for (int i = 1; i <= count; i++) {
        network.addNetwork(i);
      }
      network.cut(0, 1);
      network.heal();
      return network;
    } catch (IOException e) {
      network.close();
      throw new TestAbortedException("network namespaces are needed: " + e.getMessage(), e);
    }
  }

  private void addNamespace(String name) throws IOException {
    run("ip", "netns", "add", name);
    namespaces.push(name);
    run("ip", "-n", name, "link", "set", "lo", "up");
  }

  private void addNetwork(int number) throws IOException {
    NetworkNamespace place = new NetworkNamespace(PREFIX + number, "10.0." + number + ".2");
    String gateway = "10.0." + number + ".1";
    String name = place.name();
    String port = "port" + number;
    addNamespace(name);
    run(
        "ip", "link", "add", "eth", "netns", name, "type", "veth", "peer", "name", port, "netns",
        ROUTER);
    run("ip", "-n", name, "addr", "add", place.host() + "/24", "dev", "eth");
    run("ip", "-n", name, "link", "set", "eth", "up");
    run("ip", "-n", ROUTER, "addr", "add", gateway + "/24", "dev", port);
    run("ip", "-n", ROUTER, "link", "set", port, "up");
    run("ip", "-n", name, "route", "add", "default", "via", gateway);
    networks.add(place);
  }

  List<NetworkNamespace> networks() {
    return networks;
  }

  /// Starts dropping all packets from one network to another.
  void cut(int from, int to) throws IOException {
    rule("add", from, to);
    cuts.push(new int[] {from, to});
  }

  /// Starts dropping a random percentage of the packets to and from a network. Skips the test if
  /// `nft` is missing or not permitted.
  void losePackets(int place, int percent) {
    String rules =
        """
        table ip loss { chain drops { type filter hook forward priority 0;
          ip saddr HOST numgen random mod 100 < SHARE drop;
          ip daddr HOST numgen random mod 100 < SHARE drop; }; }\
        """
            .replace("HOST", networks.get(place).host())
            .replace("SHARE", Integer.toString(percent));
    try {
      run("ip", "netns", "exec", ROUTER, "nft", rules);
      losesPackets = true;
    } catch (IOException e) {
      throw new TestAbortedException("nftables is needed: " + e.getMessage(), e);
    }
  }

  /// Ends all cuts and all packet loss.
  void heal() throws IOException {
    if (losesPackets) {
      run("ip", "netns", "exec", ROUTER, "nft", "delete table ip loss");
      losesPackets = false;
    }
    while (!cuts.isEmpty()) {
      int[] cut = cuts.pop();
      rule("del", cut[0], cut[1]);
    }
  }

  private void rule(String verb, int from, int to) throws IOException {
    run(
        "ip",
        "-n",
        ROUTER,
        "rule",
        verb,
        "from",
        networks.get(from).host(),
        "to",
        networks.get(to).host(),
        "blackhole");
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output.strip());
    }
  }

  /// Deletes the namespaces. All processes in them must have exited.
  @Override
  public void close() throws IOException {
    while (!namespaces.isEmpty()) {
      run("ip", "netns", "del", namespaces.pop());
    }
  }
}
