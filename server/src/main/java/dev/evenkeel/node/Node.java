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

/// A running node: the parts, opened from the bottom up.
final class Node implements Launcher.Running {
  private static final System.Logger LOGGER = System.getLogger(Node.class.getName());
  private static final Duration KEYS_LOOKED_AT_EVERY = Duration.ofSeconds(2);

  /// How long a node that joins waits for the region's keys.
  private static final int KEYS_LOOKS_MAX = 100;

  private static final int KEYS_LOOKS_PER_REQUEST = 20;
  private static final Duration KEYS_LOOK = Duration.ofMillis(50);
  private static final String STOPPED_EARLY = "the node was stopped before it was open";

  /// With the time for handing leadership over, leaves time, of the five seconds that a stop may
  /// take, to make the store durable.
  private static final Duration DRAIN = Duration.ofSeconds(2);

  private final Settings settings;
  private final Parts parts = new Parts();
  private final Telemetry telemetry = new Telemetry();

  /// Completes when the node stops: empty after [#close], else with what made it stop.
  private final CompletableFuture<Optional<String>> stopped = new CompletableFuture<>();

  /// The thread that opens the node, and waits for its region; null when it is through. Whoever
  /// takes it out decides whether the node opens or stops.
  private final AtomicReference<@Nullable Thread> opener =
      new AtomicReference<>(Thread.currentThread());

  /// Counted down when a node that did not open has closed all its parts.
  private final CountDownLatch abandoned = new CountDownLatch(1);

  private volatile @Nullable RegionFleet fleet;
  private volatile @Nullable AccessKeys keys;
  private volatile @Nullable EndpointTls tls;
  private volatile @Nullable HttpEndpoint endpoint;

  private Node(Settings settings) {
    this.settings = settings;
  }

  /// Opens every part; returns when requests are answered.
  ///
  /// @param stoppable told what stops the node, before anything is opened
  /// @throws Refusal when one cannot be opened, or the node is told to stop meanwhile; what was
  ///   opened is closed again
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
    // A node that is told to stop while it opens is interrupted.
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
      // A founding node that replaces a lost one gets its keys from the cluster, like one that
      // joins.
      requireKeys(member != null && member.isShared());
      LOGGER.log(
          System.Logger.Level.INFO,
          "no access keys in the data directory; the endpoint stays closed until they arrive from the cluster");
    }
    @Nullable ServerTls files = settings.tls();
    tls = files == null ? null : EndpointTls.open(files.certificate(), files.key());
    // A member of a cluster may wait long for a quorum, and must pass liveness probes meanwhile. A
    // single process opens its port last, because scripts wait for the port.
    @Nullable HttpEndpoint early =
        member == null
            ? null
            : parts.add(
                HttpEndpoint.openStarting(httpOptions(bind), telemetry, RealEnvironment.CLOCK));
    // Below all who use it, and so the last to be closed.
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
    RegionStatus status = new RegionStatus(settings.region(), region.zones(), database);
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
    // On top, so that it comes first: whoever asks this node is answered until others lead.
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
        ? new LocalRegion(settings, directory, telemetry, ends, parts)
        : new RegionNode(
            new RegionNode.Setup(
                settings.region(), member, directory, telemetry, ArchiveRole.storage(settings)),
            ends,
            parts);
  }

  /// This node must not run: the reason is the operator's to read.
  private void mustStop(String why) {
    if (stopped.complete(Optional.of(why))) {
      interruptOpener();
    }
  }

  /// Ends the opening of a node that is not open yet.
  ///
  /// @return whether there was one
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
      LOGGER.log(System.Logger.Level.WARNING, "access keys are not told: " + e.getMessage());
    }
  }

  /// Whether the region that this node joins has any keys: its other nodes tell them at once.
  private static boolean areHeard(Region region, AccessKeys keys, RealEnvironment environment)
      throws IOException {
    try {
      for (int looks = 0; looks < KEYS_LOOKS_MAX && keys.isEmpty(); looks++) {
        environment.tasks().pause(KEYS_LOOK);
        if (looks % KEYS_LOOKS_PER_REQUEST == 0) {
          // A peer responds to an incomplete key list with its own. The request may have been lost.
          region.keysChanged();
        }
      }
      return !keys.isEmpty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(STOPPED_EARLY, e);
    }
  }

  /// For an address that other machines reach. Where they can be known before anything else is
  /// opened, all that is said is why.
  private void requireKeys(boolean areThere) throws Refusal {
    if (!areThere) {
      throw Refusal.because(
          "without access keys anybody could use a node that listens on "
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

  /// A node serves without its archive, too; the operator is told at once, not by the first backup.
  private static void check(ObjectStore archive) {
    try {
      archive.list("backups/", "");
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "backups have to wait: " + e.getMessage());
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

  /// What `GET /health` and `GET /status` show, and `POST /ttl/sweep` does.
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
      // The page asks for no signature, and what it does costs something.
      if (accessKeys() > 0) {
        throw ApiException.of(
            ApiException.Kind.ACCESS_DENIED, "a node with access keys sweeps by itself only");
      }
      return database.sweep(table);
    }
  }

  /// Whether requests are served is one thing, how the region is another: a node that is left alone
  /// still answers eventual reads. One that only routes and reaches few leaders had better be
  /// passed over.
  private Health health(RegionHealth.Report region) {
    return stopped.isDone() ? stopping() : new Health(region.serves(), region.details());
  }

  private Health stopping() {
    return new Health(false, Map.of("reason", stopped.join().orElse("stopping")));
  }

  /// A bug: what it left in memory is not to be trusted, so nothing is closed in order.
  private void fatal(Throwable bug) {
    LOGGER.log(System.Logger.Level.ERROR, "this is a bug; the node stops", bug);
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
      throw new IllegalStateException("nothing completes this future with a failure", e);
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
