package dev.evenkeel.node;

import dev.evenkeel.api.table.TableOperations;
import dev.evenkeel.auth.AccessKeys;
import dev.evenkeel.auth.ArchivedKeys;
import dev.evenkeel.auth.Authenticator;
import dev.evenkeel.auth.Sessions;
import dev.evenkeel.cli.ArchivePlace;
import dev.evenkeel.cli.Launcher;
import dev.evenkeel.cli.Refusal;
import dev.evenkeel.cli.RegionMember;
import dev.evenkeel.cli.ServerTls;
import dev.evenkeel.cli.Settings;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.http.AllowedOrigins;
import dev.evenkeel.http.Backend;
import dev.evenkeel.http.Health;
import dev.evenkeel.http.HttpEndpoint;
import dev.evenkeel.http.HttpOptions;
import dev.evenkeel.http.NodeState;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.runtime.EndpointTls;
import dev.evenkeel.runtime.RealEnvironment;
import dev.evenkeel.runtime.SpareMemory;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A running node. Opens its components from the bottom up.
final class Node implements Launcher.Running {
  private static final System.Logger LOGGER = System.getLogger(Node.class.getName());
  private static final Duration KEYS_LOOKED_AT_EVERY = Duration.ofSeconds(2);

  /// Number of polls for which a joining node waits for the cluster's access keys.
  private static final int KEYS_LOOKS_MAX = 100;

  private static final int KEYS_LOOKS_PER_REQUEST = 20;
  private static final Duration KEYS_LOOK = Duration.ofMillis(50);
  private static final String STOPPED_EARLY = "the node was stopped during startup";

  /// How long in-flight requests may drain. Together with the leadership transfer, this leaves
  /// enough of the five-second shutdown budget to flush the store.
  private static final Duration DRAIN = Duration.ofSeconds(2);

  private final Settings settings;
  private final Parts parts = new Parts();
  private final Telemetry telemetry = new Telemetry();

  /// Completes when the node stops: empty after [#close], otherwise with the reason.
  private final CompletableFuture<Optional<String>> stopped = new CompletableFuture<>();

  /// The thread that is opening the node, or null once it has finished. The thread that clears this
  /// reference decides whether the node opens or stops.
  private final AtomicReference<@Nullable Thread> opener =
      new AtomicReference<>(Thread.currentThread());

  /// Counted down when a node that failed to open has closed all its components.
  private final CountDownLatch abandoned = new CountDownLatch(1);

  private volatile @Nullable RegionFleet fleet;
  private volatile @Nullable AccessKeys keys;
  private volatile @Nullable EndpointTls tls;
  private volatile @Nullable HttpEndpoint endpoint;

  private Node(Settings settings) {
    this.settings = settings;
  }

  /// Opens all components and returns once the node serves requests.
  ///
  /// @param stoppable receives the action that stops the node, before anything is opened
  /// @throws Refusal if a component cannot be opened or the node is stopped meanwhile; everything
  ///     already opened is closed
  static Node open(Settings settings, InetAddress address, Consumer<Runnable> stoppable)
      throws Refusal {
    Node node = new Node(settings);
    stoppable.accept(node::close);
    boolean opened = false;
    try {
      node.openParts(new InetSocketAddress(address, settings.port()));
      opened = node.opener.getAndSet(null) != null;
      if (!opened) {
        throw Refusal.because(node.whyStopped(STOPPED_EARLY));
      }
      return node;
    } catch (IOException e) {
      throw Refusal.because(node.whyStopped(String.valueOf(e.getMessage())));
    } finally {
      if (!opened) {
        node.abandon();
      }
    }
  }

  private void abandon() {
    opener.set(null);
    // Clear the interrupt caused by a stop request during startup.
    Thread.interrupted();
    parts.close();
    abandoned.countDown();
  }

  private String whyStopped(String otherwise) {
    return stopped.isDone() ? stopped.join().orElse(STOPPED_EARLY) : otherwise;
  }

  private void openParts(InetSocketAddress bind) throws IOException, Refusal {
    Path directory = directory();
    RegionMember member = settings.member();
    boolean lacksKeys =
        !bind.getAddress().isLoopbackAddress()
            && !AccessKeys.areIn(directory.resolve(DataDirectory.KEYS));
    if (lacksKeys) {
      // An initial member that replaces a lost node gets its keys from the cluster, as a joining
      // node does.
      requireKeys(member != null && member.isShared());
      LOGGER.log(
          System.Logger.Level.INFO,
          "no access keys in the data directory; the endpoint stays closed until they arrive from the cluster");
    }
    @Nullable ServerTls files = settings.tls();
    tls = files == null ? null : EndpointTls.open(files.certificate(), files.key());
    // A cluster member may wait a long time for a quorum and must pass liveness probes meanwhile. A
    // single process opens its port last, because scripts wait for the port.
    @Nullable HttpEndpoint early =
        member == null
            ? null
            : parts.add(
                HttpEndpoint.openStarting(httpOptions(bind), telemetry, RealEnvironment.CLOCK));
    // Opened before all its users, so that it is closed after them.
    @Nullable ObjectStore archive = ArchiveRole.open(settings, parts);
    Region region = region(directory);
    Region.Opened opened = region.open();
    Database database =
        parts.add(
            Database.over(opened.environment(), opened.nodes(), region.zones(), options(archive)));
    parts.add(region);
    fleet = database.fleet();
    RealEnvironment environment = opened.environment();
    AccessKeys accessKeys =
        AccessKeys.open(directory.resolve(DataDirectory.KEYS), environment.clock());
    keys = accessKeys;
    region.share(accessKeys, environment.tasks());
    if (lacksKeys) {
      requireKeys(areHeard(region, accessKeys, environment));
    }
    region.ready();
    RegionStatus status = database.status(settings.region(), region.zones());
    RegionWatch watch =
        new RegionWatch(
            () -> status.health().report(database.verdicts().recent()),
            worse -> LOGGER.log(System.Logger.Level.WARNING, worse),
            better -> LOGGER.log(System.Logger.Level.INFO, better));
    Routine watching =
        parts.add(new Routine(environment.tasks(), "region-watch", RegionWatch.LOOK, watch::look));
    environment
        .tasks()
        .fork(
            "first-health-check",
            () -> {
              watch.look();
              watching.start();
            });
    SpareMemory memory =
        SpareMemory.ofProcess(() -> database.nodes().forEach(StorageNode::writeOut));
    repeat(new Routine(environment.tasks(), "spare-memory", SpareMemory.LOOK, memory::look));
    Authenticator authenticator =
        bind.getAddress().isLoopbackAddress()
            ? Authenticator.whenConfigured(accessKeys, settings.region(), environment.clock())
            : Authenticator.signatureV4(accessKeys, settings.region(), environment.clock());
    Backend backend =
        new Backend(
            database.dispatcher(),
            authenticator,
            new Sessions(
                accessKeys::find,
                () -> !bind.getAddress().isLoopbackAddress() || !accessKeys.isEmpty(),
                environment.clock()),
            telemetry,
            new State(status, watch, database),
            environment.clock(),
            environment.tasks()::inTurns);
    if (early != null) {
      early.serve(backend);
    }
    // An early endpoint is added a second time, so that it closes before the database.
    endpoint = parts.add(early == null ? HttpEndpoint.open(httpOptions(bind), backend) : early);
    accessKeys.watch(environment.tasks(), KEYS_LOOKED_AT_EVERY, () -> tellKeys(region));
    if (archive != null && settings.isArchiveTold()) {
      ArchivedKeys archived = new ArchivedKeys(accessKeys, archive);
      repeat(
          new Routine(environment.tasks(), "archived-keys", KEYS_LOOKED_AT_EVERY, archived::save));
    }
    @Nullable EndpointTls certificates = tls;
    if (certificates != null) {
      repeat(
          new Routine(environment.tasks(), "certificates", EndpointTls.LOOK, certificates::look));
    }
    if (archive != null && settings.archive() instanceof ArchivePlace.Bucket) {
      environment.tasks().fork("archive-check", () -> check(archive));
    }
    // Added last so that it runs first on shutdown, while the node still serves requests.
    AutoCloseable handOver = database::handOver;
    parts.add(handOver);
  }

  private void repeat(Routine routine) {
    parts.add(routine).start();
  }

  private Region region(Path directory) throws IOException {
    RegionMember member = settings.member();
    Region.Ends ends = new Region.Ends(this::fatal, this::mustStop);
    return member == null
        ? new LocalRegion(settings, ArchiveRole.storage(settings), directory, telemetry, ends, parts)
        : new RegionNode(
            new RegionNode.Setup(
                settings.region(), member, directory, telemetry, ArchiveRole.storage(settings)),
            ends,
            parts);
  }

  /// Stops the node with a reason that is shown to the operator.
  private void mustStop(String why) {
    if (stopped.complete(Optional.of(why))) {
      interruptOpener();
    }
  }

  /// Interrupts startup if it is still in progress.
  ///
  /// @return whether startup was in progress
  private boolean interruptOpener() {
    Thread opening = opener.getAndSet(null);
    if (opening != null) {
      opening.interrupt();
    }
    return opening != null;
  }

  private Path directory() throws Refusal {
    return settings.inMemory()
        ? settings.dataDirectory().toAbsolutePath()
        : parts.add(DataDirectory.open(settings.dataDirectory())).path();
  }

  private static void tellKeys(Region region) {
    try {
      region.keysChanged();
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot send access keys to peers: " + e.getMessage());
    }
  }

  /// Waits briefly for the cluster's access keys, which peers send on connection, and returns
  /// whether any arrived.
  private static boolean areHeard(Region region, AccessKeys keys, RealEnvironment environment)
      throws IOException {
    try {
      for (int looks = 0; looks < KEYS_LOOKS_MAX && keys.isEmpty(); looks++) {
        environment.tasks().pause(KEYS_LOOK);
        if (looks % KEYS_LOOKS_PER_REQUEST == 0) {
          // A peer responds to an incomplete key list with its own. Repeat the request in case it
          // was lost.
          region.keysChanged();
        }
      }
      return !keys.isEmpty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(STOPPED_EARLY, e);
    }
  }

  /// Fails startup of a node that listens beyond loopback without access keys. Called before
  /// anything else is opened if possible, so that this error is the only output.
  private void requireKeys(boolean areThere) throws Refusal {
    if (!areThere) {
      throw Refusal.because(
          "without access keys, anyone could use a node that listens on "
              + settings.bind()
              + "; add a key first (evenkeel keys add) or listen on 127.0.0.1");
    }
  }

  private Database.Options options(@Nullable ObjectStore archive) throws IOException {
    LogOptions log = settings.inMemory() ? LogOptions.DEFAULT.inMemory() : LogOptions.DEFAULT;
    return new Database.Options(
        settings.region(),
        new TableOperations.Endpoint(this::hostAndPort, () -> accessKeys() > 0),
        telemetry,
        log,
        ArchiveRole.storage(settings),
        settings.indexWait(),
        settings.partitions(),
        settings.partitionBytesMax(),
        settings.capacity(),
        archive == null ? null : ArchiveRole.options(settings, archive));
  }

  /// Checks that the archive is reachable. The node can serve without it, but the operator should
  /// find out now and not at the first backup.
  private static void check(ObjectStore archive) {
    try {
      archive.list("backups/", "");
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "the archive is unavailable, so backups will be delayed: " + e.getMessage());
    }
  }

  private HttpOptions httpOptions(InetSocketAddress bind) {
    HttpOptions options = HttpOptions.of(bind, settings.region());
    return options
        .withTls(tls)
        .withOrigins(new AllowedOrigins(settings.corsOrigins()))
        .withLimits(OpenFiles.fitting(options.limits()))
        .withTimeouts(options.timeouts().withDrain(DRAIN));
  }

  private String hostAndPort() {
    InetSocketAddress address = address();
    @Nullable String certified = certifiedHost();
    String host = certified == null ? address.getAddress().getHostAddress() : certified;
    return host + ":" + address.getPort();
  }

  /// Backs the `GET /health`, `GET /status` and `POST /ttl/sweep` endpoints.
  private final class State implements NodeState {
    private final RegionStatus region;
    private final RegionWatch watch;
    private final Database database;

    State(RegionStatus region, RegionWatch watch, Database database) {
      this.region = region;
      this.watch = watch;
      this.database = database;
      region.meter(telemetry);
      telemetry.gauge(
          "region.sound",
          "1 if the region's health verdict is sound, else 0.",
          () -> watch.isHealthy() ? 1 : 0);
    }

    @Override
    public Health health() {
      return Node.this.health(watch.latest());
    }

    @Override
    public void checkReadiness(Consumer<Health> done) {
      if (stopped.isDone()) {
        done.accept(stopping());
      } else {
        database.readiness().check(done);
      }
    }

    @Override
    public String status() {
      return region.json(database.verdicts().fresh());
    }

    @Override
    public long sweep(String table) {
      // This endpoint is unauthenticated and a sweep is expensive.
      if (accessKeys() > 0) {
        throw ApiException.of(
            ApiException.Kind.ACCESS_DENIED, "manual TTL sweeps are disabled on a node with access keys");
      }
      return database.sweep(table);
    }
  }

  /// Returns this node's health, which is separate from the region's. An isolated node still serves
  /// eventually consistent reads. A router-only node that reaches few leaders reports itself as
  /// unhealthy.
  private Health health(RegionHealth.Report region) {
    return stopped.isDone() ? stopping() : new Health(region.serves(), region.details());
  }

  private Health stopping() {
    return new Health(false, Map.of("reason", stopped.join().orElse("stopping")));
  }

  /// Stops the node after an unexpected exception. In-memory state cannot be trusted, so there is
  /// no graceful shutdown.
  private void fatal(Throwable bug) {
    LOGGER.log(System.Logger.Level.ERROR, "internal error (this is a bug); stopping the node", bug);
    mustStop(bug.toString());
  }

  @Override
  public InetSocketAddress address() {
    HttpEndpoint open = endpoint;
    if (open == null) {
      throw new IllegalStateException("the endpoint is not open yet");
    }
    return open.address();
  }

  @Override
  public @Nullable String certifiedHost() {
    @Nullable EndpointTls open = tls;
    InetAddress address = address().getAddress();
    return open == null
        ? null
        : open.host(address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address);
  }

  @Override
  public int accessKeys() {
    AccessKeys open = keys;
    return open == null ? 0 : open.list().size();
  }

  @Override
  public String restore(String region, @Nullable Instant at) throws Refusal {
    try {
      return Objects.requireNonNull(fleet)
          .restore(region, at == null ? null : at.toEpochMilli(), false)
          .sentence();
    } catch (ApiException e) {
      throw Refusal.because(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<String> await() throws InterruptedException {
    try {
      return stopped.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  @Override
  public void close() {
    if (stopped.complete(Optional.empty())) {
      if (interruptOpener()) {
        awaitAbandoned();
      } else {
        parts.close();
      }
    }
  }

  private void awaitAbandoned() {
    try {
      abandoned.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
