package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A disposable cluster of processes on this machine, in three zones. No fault needs privileges or
/// affects anything outside the cluster's directory.
///
/// Each node reaches each other node through its own [LinkProxy], and the archive is a symbolic
/// link that can be pointed at a file.
public final class LocalCluster implements Site, AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int ZONES = 3;
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);

  /// Below the ports that the system assigns to outgoing connections, which could otherwise take
  /// the port of a node that is off.
  private static final int PORT_MIN = 20_000;

  private static final int PORT_MAX = 32_000;

  private final Path directory;
  private final Random random;
  private final Duration timeout;
  private final List<LocalNode> nodes = new ArrayList<>();
  private final List<LinkProxy> proxies = new ArrayList<>();
  private List<Integer> peerPorts = List.of();

  /// The numbers of the sender and the receiver whose link is cut, or empty.
  private volatile List<Integer> cutLink = List.of();

  /// @param directory an empty directory for the data and the logs
  public LocalCluster(Path directory, Scenario scenario) {
    this.directory = directory;
    this.random = new Random(scenario.seed());
    this.timeout = scenario.timeout();
  }

  /// How each node runs, by its number.
  ///
  /// @param scheme `https` if the settings include a certificate
  /// @param settings all but the node's number, addresses and directory
  public record Options(
      String scheme, IntFunction<List<String>> executable, IntFunction<List<String>> settings) {}

  /// Starts the nodes without waiting for them.
  ///
  /// @param executable the command that runs Evenkeel
  /// @param library see [VolatileDisk#in]; if null, the nodes keep unsynced data
  public void start(List<String> executable, int count, @Nullable Path library) throws IOException {
    Files.createDirectory(directory.resolve("archive-objects"));
    Files.createFile(directory.resolve("archive-lost"));
    pointArchiveAt("archive-objects");
    List<String> archive = List.of("--archive", "file:" + directory.resolve("archive"));
    start(count, library, new Options("http", _ -> executable, _ -> archive));
  }

  /// Like the other `start`, but the caller provides the archive and injects its faults.
  public void start(int count, @Nullable Path library, Options options) throws IOException {
    List<Integer> ports =
        ThreadLocalRandom.current()
            .ints(PORT_MIN, PORT_MAX)
            .distinct()
            .filter(LocalCluster::isFree)
            .limit(2L * count)
            .boxed()
            .toList();
    peerPorts = ports.subList(0, count);
    for (int node = 1; node <= count; node++) {
      String port = ports.get(count + node - 1).toString();
      List<String> settings = new ArrayList<>(options.settings.apply(node));
      settings.addAll(List.of("--node", Integer.toString(node), "--port", port));
      Member member =
          new Member(node, zone(node), HOST, options.scheme + "://" + HOST + ":" + port);
      nodes.add(
          new LocalNode(
              member,
              new LocalNode.Launch(
                  options.executable.apply(node), settings, nodeList(proxied(node, peerPorts))),
              directory.resolve("node-" + node),
              library));
      nodes.getLast().start();
    }
  }

  private static String zone(int node) {
    return Character.toString('a' + (node - 1) % ZONES);
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// Returns a value for `--nodes`.
  private static String nodeList(List<Integer> ports) {
    return IntStream.rangeClosed(1, ports.size())
        .mapToObj(node -> node + "=" + zone(node) + "@" + HOST + ":" + ports.get(node - 1))
        .collect(Collectors.joining(","));
  }

  /// Replaces the port of every other node with that of a new proxy.
  private List<Integer> proxied(int self, List<Integer> ports) throws IOException {
    List<Integer> result = new ArrayList<>();
    for (int node = 1; node <= ports.size(); node++) {
      int port = ports.get(node - 1);
      if (node != self) {
        List<Integer> outbound = List.of(self, node);
        List<Integer> inbound = List.of(node, self);
        proxies.add(
            new LinkProxy(port, () -> cutLink.equals(outbound), () -> cutLink.equals(inbound)));
        port = proxies.getLast().start();
      }
      result.add(port);
    }
    return result;
  }

  public LocalNode node(int number) {
    return nodes.get(number - 1);
  }

  @Override
  public String description() {
    return "a local cluster of " + nodes.size() + " nodes";
  }

  @Override
  public List<Member> members() {
    return nodes.stream().map(LocalNode::member).toList();
  }

  @Override
  public boolean isDisposable() {
    return true;
  }

  @Override
  public Optional<String> unexpectedExit() {
    return nodes.stream().flatMap(node -> node.unexpectedExit().stream()).findFirst();
  }

  @Override
  public Undo inject(Fault fault, Duration hold) throws IOException, InterruptedException {
    List<LocalNode> victims = fault.nodes().stream().map(each -> node(each.node())).toList();
    return switch (fault.kind()) {
      case POWER_OFF, LOSE_ZONE -> stop(victims, true);
      case CRASH -> stop(victims, false);
      case LOSE_QUORUM -> loseQuorum(victims);
      case FREEZE ->
          GuardedCommand.start(
              "[ $EVENKEEL_FAULT_ACTION = start ] && signal=STOP || signal=CONT; kill -s $signal "
                  + victims.getFirst().pid(),
              Map.of(),
              SIGNAL_TIMEOUT);
      case CUT_LINK ->
          toggle(isOn ->
              cutLink = isOn ? fault.nodes().stream().map(Member::node).toList() : List.of());
      case FILL_DISK -> toggle(Objects.requireNonNull(victims.getFirst().disk())::setFull);
      case LOSE_ARCHIVE ->
          toggle(isOn -> pointArchiveAt(isOn ? "archive-lost" : "archive-objects"));
      case OVERLOAD ->
          throw new IllegalArgumentException("an overload needs no access to the nodes");
    };
  }

  private interface Switch {
    void set(boolean isOn) throws IOException;
  }

  private static Undo toggle(Switch fault) throws IOException {
    fault.set(true);
    return () -> {
      fault.set(false);
      return "";
    };
  }

  /// Kills the nodes at the same time.
  private Undo stop(List<LocalNode> victims, boolean losesUnsynced) throws IOException {
    victims.stream().map(LocalNode::kill).toList().forEach(CompletableFuture::join);
    VolatileDisk.Cut cut = VolatileDisk.Cut.NOTHING;
    boolean hasCut = false;
    for (LocalNode node : victims) {
      @Nullable VolatileDisk disk = node.disk();
      if (losesUnsynced && disk != null) {
        cut = cut.and(disk.cut(random));
        hasCut = true;
      }
    }
    String note = hasCut ? cut.toString() : "unsynced data was kept";
    return () -> {
      for (LocalNode node : victims) {
        node.start();
      }
      return note;
    };
  }

  /// Stops the first victim. The undo stops all nodes, empties the victims and recovers the
  /// survivor.
  private Undo loseQuorum(List<LocalNode> victims) {
    victims.getFirst().kill().join();
    return () -> {
      Undo restart = stop(nodes, false);
      for (LocalNode node : nodes) {
        if (victims.contains(node)) {
          node.deleteData();
        } else {
          // A proxy accepts connections, and so would look like a node that still runs.
          node.recover(nodeList(peerPorts), timeout);
        }
      }
      restart.undo();
      return "'evenkeel recover' formed a new cluster from the last node";
    };
  }

  private void pointArchiveAt(String name) throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("archive-next"), Path.of(name));
    Files.move(link, directory.resolve("archive"), StandardCopyOption.ATOMIC_MOVE);
  }

  /// Kills the nodes, and leaves their files.
  @Override
  public void close() throws IOException {
    nodes.stream().map(LocalNode::kill).toList().forEach(CompletableFuture::join);
    for (LinkProxy proxy : proxies) {
      proxy.close();
    }
  }
}
