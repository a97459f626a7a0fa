package dev.evenkeel.testserver;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.control.testing.Advisor;
import dev.evenkeel.control.testing.TestSession;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.http.HttpEndpoint;
import dev.evenkeel.frontend.http.HttpOptions;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.HeapShare;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.runtime.StopAction;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A server that `evenkeel reset` returns to its initial state. A reset replaces the nodes with new
/// ones, so no feature can leave anything behind. Only the endpoints, their connections and each
/// region's [TestSession] stay.
public final class ResettableServer implements Launcher.Running {
  /// Opens the nodes, as [Launcher#start] does.
  @FunctionalInterface
  public interface Opener {
    Launcher.Running open(Settings settings, ResettableServer server, Consumer<Runnable> stoppable)
        throws CommandException;
  }

  /// The backend through which a node must be called.
  ///
  /// @param retire fails the requests in progress and all later ones
  public record Guarded(Backend backend, Runnable retire) {}

  /// The stored data of a node.
  @FunctionalInterface
  public interface Data {
    /// Marks the data, so that the next node deletes it.
    void discard() throws IOException;
  }

  private record Region(HttpEndpoint endpoint, Guarded node, Data data) {}

  private final Settings settings;
  private final Opener opener;
  private final Map<String, Region> regions = new ConcurrentHashMap<>();

  private final Map<String, TestSession> sessions = new ConcurrentHashMap<>();

  private final HeapShare.Holder savedStates =
      RealEnvironment.heap()
          .items()
          .track(() -> sessions.values().stream().mapToLong(TestSession::savedBytes).sum());

  private final Map<String, AccessKeys> iamSecrets = new ConcurrentHashMap<>();

  private final Set<String> initWarnings;

  /// A test may use several databases, so all of them share this.
  private final Advisor advisor;

  /// The endpoint of the process if this is one of its [IsolatedDatabases]; otherwise null.
  private final @Nullable HttpEndpoint borrowed;

  /// Null unless each access key has its own database.
  private final @Nullable IsolatedDatabases isolated;

  private final StopAction stop = new StopAction();

  /// Held during a reset.
  private final ReentrantLock resetting = new ReentrantLock();

  private volatile Launcher.@Nullable Running nodes;

  /// Why the current reset could not load the initial tables. Guarded by `resetting`.
  private @Nullable CommandException initFailure;

  /// Why a reset has left the server without nodes. Guarded by `resetting`.
  private @Nullable String fatalFailure;

  private ResettableServer(Settings settings, Opener opener, @Nullable ResettableServer first) {
    this.settings = settings;
    this.opener = opener;
    this.borrowed = first == null ? null : first.region().endpoint;
    this.initWarnings = first == null ? ConcurrentHashMap.newKeySet() : first.initWarnings;
    this.advisor = first == null ? new Advisor() : first.advisor;
    int databasesMax = settings.get(TestSettings.ISOLATED_DATABASES);
    this.isolated =
        databasesMax == 0 || borrowed != null
            ? null
            : new IsolatedDatabases(this, databasesMax, this::openIsolated);
  }

  public static ResettableServer open(
      Settings settings, Opener opener, Consumer<Runnable> stoppable) throws CommandException {
    return open(new ResettableServer(settings, opener, null), stoppable);
  }

  private ResettableServer openIsolated(String region, Consumer<Runnable> stoppable)
      throws CommandException {
    return open(
        new ResettableServer(settings.with(ServerSettings.REGION, region), opener, this),
        stoppable);
  }

  private static ResettableServer open(ResettableServer server, Consumer<Runnable> stoppable)
      throws CommandException {
    stoppable.accept(server::close);
    try {
      server.openNodes();
    } catch (CommandException e) {
      server.close();
      throw e;
    }
    return server;
  }

  private void openNodes() throws CommandException {
    nodes = opener.open(settings, this, stop::set);
  }

  private Region region() {
    return Objects.requireNonNull(regions.get(settings.region()));
  }

  /// Returns the operations of the current database.
  Dispatcher dispatcher() {
    return region().node.backend.dispatcher();
  }

  public TestSession session(String region) {
    return sessions.computeIfAbsent(
        region,
        _ -> {
          TestSession session =
              new TestSession(RealEnvironment.CLOCK, this::snapshot, initWarnings, advisor);
          session.limitRequestLog(requestLogBytes(Math.max(1, settings.regions().size())));
          return session;
        });
  }

  /// Returns the secrets from which a server in memory derives IAM's keys. They outlast a reset,
  /// because the users of a saved state keep their keys.
  public AccessKeys iamSecrets(String region) {
    return iamSecrets.computeIfAbsent(region, _ -> AccessKeys.inMemory(RealEnvironment.CLOCK));
  }

  /// @param databases how many databases the process has
  void limitRequestLog(int databases) {
    sessions.values().forEach(session -> session.limitRequestLog(requestLogBytes(databases)));
  }

  private static long requestLogBytes(int databases) {
    return RealEnvironment.heap().bytes() / Heap.PER_REQUEST_LOGS / databases;
  }

  private TestSession.Snapshot snapshot() {
    if (!settings.regions().isEmpty()) {
      throw ApiException.validation("A server with --regions cannot save its state or run a sweep");
    }
    return InitDirectory.snapshot(dispatcher(), RealEnvironment.heap().freeForItems());
  }

  public Guarded guard(Backend backend) {
    ResettableDispatcher operations =
        new ResettableDispatcher(backend.dispatcher(), this::runAlone);
    ResettableDispatcher identities =
        new ResettableDispatcher(backend.gate().identities(), this::runAlone);
    ResettableState state = new ResettableState(backend.state());
    Backend guarded = backend.with(operations, backend.gate().with(identities), state);
    return new Guarded(
        isolated == null ? guarded : guarded.with(isolated.around(backend.regions())),
        () -> {
          operations.retire();
          identities.retire();
          state.retire();
        });
  }

  /// Serves a region's new node, on the endpoint of its predecessor if there is one.
  public HttpEndpoint serve(HttpOptions options, Guarded node, Data data) throws IOException {
    @Nullable Region before = regions.get(options.region());
    if (before != null
        && before.node.backend.dispatcher() instanceof ResettableDispatcher old
        && node.backend.dispatcher() instanceof ResettableDispatcher next) {
      old.setSuccessor(next);
    }
    if (borrowed != null) {
      regions.put(options.region(), new Region(borrowed, node, data));
      return borrowed;
    }
    HttpEndpoint endpoint =
        before == null ? HttpEndpoint.open(options, node.backend) : before.endpoint;
    if (before != null) {
      endpoint.replace(node.backend);
    }
    regions.put(options.region(), new Region(endpoint, node, data));
    return endpoint;
  }

  /// A bad file stops the first start. After a reset, the server runs and the reset fails.
  public void onInitFailure(CommandException failure) throws CommandException {
    if (!resetting.isHeldByCurrentThread()) {
      throw failure;
    }
    initFailure = failure;
  }

  private Response runAlone(Supplier<Response> request) {
    resetting.lock();
    try {
      Response response = request.get();
      if (sessions.values().stream().anyMatch(TestSession::takePreparedReset)) {
        reset();
      }
      return response;
    } finally {
      resetting.unlock();
    }
  }

  private void reset() {
    initFailure = null;
    replaceNodes();
    if (initFailure != null) {
      throw ApiException.validation(
          "The data was deleted, but not all initial tables were loaded: "
              + initFailure.getMessage());
    }
  }

  private void replaceNodes() {
    Launcher.Running old = nodes();
    regions.values().forEach(region -> region.node.retire.run());
    try {
      for (Region region : regions.values()) {
        region.data.discard();
      }
      // In memory, the old nodes can close afterwards, unless the new ones need their room.
      if (!settings.inMemory() || !RealEnvironment.heap().hasRoomForCopy()) {
        old.close();
      }
      openNodes();
    } catch (IOException | CommandException | RuntimeException e) {
      fatalFailure = stop.isRequested() ? null : "the reset failed: " + e.getMessage();
      throw ApiException.internal("The reset failed, and the server stops: " + e.getMessage());
    } finally {
      Thread.ofVirtual().start(old::close);
    }
  }

  private Launcher.Running nodes() {
    return Objects.requireNonNull(nodes);
  }

  @Override
  public Optional<String> await() throws InterruptedException {
    while (true) {
      Launcher.Running awaited = nodes();
      Optional<String> reason = awaited.await();
      resetting.lockInterruptibly();
      try {
        if (awaited.equals(nodes)) {
          return fatalFailure == null ? reason : Optional.of(fatalFailure);
        }
      } finally {
        resetting.unlock();
      }
    }
  }

  @Override
  public InetSocketAddress address() {
    return nodes().address();
  }

  @Override
  public int port(String region) {
    return nodes().port(region);
  }

  @Override
  public @Nullable String certifiedHost() {
    return nodes().certifiedHost();
  }

  @Override
  public boolean needsSignature() {
    return nodes().needsSignature();
  }

  @Override
  public int accessKeys() {
    return nodes().accessKeys();
  }

  @Override
  public String restore(String region, @Nullable Instant at) throws CommandException {
    return nodes().restore(region, at);
  }

  @Override
  public void close() {
    stop.request();
    savedStates.close();
    if (borrowed == null) {
      regions.values().parallelStream().forEach(region -> region.endpoint.close());
    } else {
      regions.values().forEach(region -> region.node.retire.run());
    }
    if (isolated != null) {
      isolated.close();
    }
    stop.run();
  }
}
