package dev.evenkeel.testserver;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.replica.LinkFaults;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.RequestHead;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Several paired regions in one process, for development. Each is a complete [Node] with its own
/// port and subdirectory. They share the access keys, and call each other without a socket.
public final class LocalRegions implements Launcher.Running {
  /// The node of one region.
  public interface Node extends Launcher.Running {
    GlobalTables globalTables();

    Iam iam();

    Backend backend();

    /// Completes with the result of [#await].
    CompletableFuture<Optional<String>> stopped();
  }

  /// Opens the node of one region.
  @FunctionalInterface
  public interface Opener {
    Node open(String region, LocalRegions neighbours, Consumer<Runnable> stoppable)
        throws CommandException;
  }

  private final Settings settings;
  private final LocalLinks links;
  private final AccessKeys keys;
  private final Map<String, Node> nodes = new ConcurrentHashMap<>();
  private final Queue<Runnable> stops = new ConcurrentLinkedQueue<>();
  private volatile boolean isClosed;

  private LocalRegions(Settings settings, AccessKeys keys) {
    this.settings = settings;
    this.links = new LocalLinks(settings.regions());
    this.keys = keys;
  }

  /// Opens and pairs the regions, as [Launcher#start] opens one node.
  ///
  /// @param keys the directory of the shared access keys
  public static LocalRegions open(
      Settings settings, Path keys, Opener opener, Consumer<Runnable> stoppable)
      throws CommandException {
    @Nullable LocalRegions regions = null;
    boolean isOpen = false;
    try {
      regions = new LocalRegions(settings, AccessKeys.open(keys, RealEnvironment.CLOCK));
      stoppable.accept(regions::close);
      regions.openNodes(opener);
      regions.pairAll();
      isOpen = true;
      return regions;
    } catch (IOException | ApiException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw CommandException.failure("the regions were stopped during startup");
    } finally {
      if (!isOpen && regions != null) {
        regions.close();
      }
    }
  }

  /// Opens the first region last, because scripts wait for its port.
  private void openNodes(Opener opener) throws CommandException, InterruptedException {
    for (String region : settings.regions().reversed()) {
      if (isClosed) {
        throw new InterruptedException();
      }
      nodes.put(region, opener.open(region, this, stops::add));
    }
  }

  private void pairAll() throws IOException, InterruptedException {
    List<String> names = settings.regions();
    for (int i = 0; i < names.size(); i++) {
      for (String other : names.subList(i + 1, names.size())) {
        pair(node(names.get(i)), node(other));
      }
    }
  }

  private static void pair(Node one, Node other) throws IOException, InterruptedException {
    PeerClient client = one.globalTables().region().client();
    Pairing invited = other.globalTables().region().client().pairing();
    @Nullable PairedRegion known = client.pairing().find(invited.self().region());
    if (known == null || !known.address().url().equals(url(other)) || !isWorking(client, known)) {
      client.pairing().redeem(invited.invite(url(other), ""), url(one), "", client);
    }
  }

  private static boolean isWorking(PeerClient client, PairedRegion peer)
      throws InterruptedException {
    try {
      client.call(peer, new PeerMessage.CallBack(), PeerMessage.Done.class);
      return true;
    } catch (IOException | ApiException _) {
      return false;
    }
  }

  private static String url(Node node) {
    return "http://localhost:" + node.address().getPort();
  }

  private Node node(String region) {
    return Objects.requireNonNull(nodes.get(region));
  }

  public AccessKeys keys() {
    return keys;
  }

  /// Returns the first region's IAM to each other region. IAM is global in AWS, and the first port
  /// serves all regions, so its identities are valid in all of them.
  public Optional<Iam> homeIam(String region) {
    return region.equals(settings.region())
        ? Optional.empty()
        : Optional.ofNullable(nodes.get(settings.region())).map(Node::iam);
  }

  public LinkFaults faults() {
    return links;
  }

  /// Returns the transport of one region, which uses `outside` for the regions of other processes.
  public PeerTransport transport(String from, PeerTransport outside) {
    return (to, operation, body) -> {
      if (!settings.regions().contains(to.region())) {
        return outside.call(to, operation, body);
      }
      links.cross(from, to.region());
      @Nullable Node node = nodes.get(to.region());
      if (node == null || isClosed) {
        throw new IOException(to.region() + " is not running");
      }
      byte[] response = node.globalTables().server().serve(to.keyId(), body);
      links.cross(to.region(), from);
      return response;
    };
  }

  /// The first region's port also serves the other regions, so that a tool with one endpoint can
  /// use them all.
  public Backend select(String region, Backend own, RequestHead head) {
    @Nullable String claimed =
        region.equals(settings.region()) ? Authenticator.claimedRegion(head) : null;
    @Nullable Node other = claimed == null ? null : nodes.get(claimed);
    String name = claimed == null || other == null ? region : claimed;
    Backend backend = other == null ? own : other.backend();
    boolean isAdmin =
        !head.path().equals("/")
            || Objects.requireNonNullElse(head.header("x-amz-target"), "")
                .startsWith(AdminOperations.SERVICE);
    return links.isIsolated(name) && !isAdmin
        ? backend.with(new LocalLinks.Unavailable(name, backend.dispatcher()))
        : backend;
  }

  @Override
  public InetSocketAddress address() {
    return node(settings.region()).address();
  }

  @Override
  public int port(String region) {
    return node(region).address().getPort();
  }

  @Override
  public @Nullable String certifiedHost() {
    return node(settings.region()).certifiedHost();
  }

  @Override
  public boolean needsSignature() {
    return node(settings.region()).needsSignature();
  }

  @Override
  public int accessKeys() {
    return keys.list().size();
  }

  @Override
  public String restore(String region, @Nullable Instant at) throws CommandException {
    return node(settings.region()).restore(region, at);
  }

  @Override
  public Optional<String> await() throws InterruptedException {
    CompletableFuture<Optional<String>> first = new CompletableFuture<>();
    for (Node node : nodes.values()) {
      var _ = node.stopped().thenAccept(first::complete);
    }
    try {
      return first.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  /// Closes the regions at the same time, so that the whole process stays within one node's
  /// shutdown budget.
  @Override
  public void close() {
    isClosed = true;
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
      stops.forEach(threads::execute);
    }
  }
}
