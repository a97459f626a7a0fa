package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.CachedRecord;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.ArchiveMessage.FindProbe;
import dev.evenkeel.cluster.message.ArchiveMessage.ProbeResult;
import dev.evenkeel.cluster.message.ArchiveMessage.Standing;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides whether this process's archive is the cluster's. Thread-safe. Methods block unless noted
/// otherwise.
///
/// Replicas drop the log that their leader has archived. A leader with a mistyped `--archive` or an
/// empty mount point would therefore leave a hole in the real archive. An auditor there would mark
/// every backup as damaged. So a process uses its archive only once it is *admitted*:
///
/// 1. The archive must have the marker that the [ArchiveIdentity] names.
/// 2. A copy of the archive has the marker too. The process therefore writes a new object
///    ([ArchiveProbe]), which an admitted node must find. If there is none, as after a power
///    failure, most running nodes must find it.
///
/// The cluster *adopts* an archive by writing a new marker there. That happens automatically for
/// its first archive, and if most nodes start together with a confirmed change to an empty archive,
/// as in a clone. Any other archive needs [#adopt]: a mistake that is rolled out node by node, or a
/// mount that is missing everywhere, must not move the cluster.
///
/// ```
/// UNKNOWN ─▶ ADMITTED    both checks have passed
///         ─▶ WAITING     a check has not passed yet, or the marker has disappeared
///         ─▶ RELOCATED   the marker is missing, and the node's fingerprint is new
///         ─▶ REJECTED    other nodes were using another archive
/// ```
///
/// Checks are repeated until the process is admitted. REJECTED is recorded, and lasts until the
/// fingerprint changes, an admitted node finds a probe, or the cluster adopts an archive.
public final class ArchiveGuard {
  private static final String REMEDY =
      ". To move the cluster there, give all nodes and routers that archive, and run 'evenkeel archive adopt'";
  private static final String FOREIGN =
      "this node's archive is not the cluster's, so the node does not use it: correct its --archive, or mount the directory"
          + REMEDY;
  private static final String COPY =
      "this node's archive is only a copy of the cluster's, so the node does not use it: correct its --archive"
          + REMEDY;
  private static final String UNSHARED =
      "archiving waits until most running nodes share an archive: unless some are still starting, give all nodes the same bucket or shared directory";

  /// For this long, callers get the result of a failed check instead of repeating it.
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /// How long a first check waits for the other nodes, which may be starting too.
  private static final Duration START_WAIT = Duration.ofSeconds(3);

  private static final Backoff POLLS = Backoff.ofMillis(10, 250);

  private final Setup setup;
  private final ObjectStore objects;
  private final boolean isChangeConfirmed;
  private final CachedRecord<ArchiveIdentity> identity;
  private final RandomGenerator random;
  private final BackgroundTask task = BackgroundTask.onDemand("archive-guard", this::runOnce);

  /// Held during a check or an adoption. Guards `random` and `failure`.
  private final ReentrantLock lock = new ReentrantLock();

  private @Nullable Failure failure;
  private volatile State state = new State("", Standing.UNKNOWN, "");

  /// @param id the cluster's archive at the time of the check
  private record State(String id, Standing standing, String problem) {
    boolean is(Standing expected, String current) {
      return standing == expected && id.equals(current);
    }
  }

  /// @param at on the monotonic clock
  private record Failure(String id, IOException cause, long at) {
    /// Returns a new exception, because callers add suppressed ones to it.
    IOException repeated() {
      String message = String.valueOf(cause.getMessage());
      return cause instanceof StoreFullException
          ? new StoreFullException(message, cause)
          : new IOException(message, cause);
    }
  }

  /// The parts of a process that the guard needs.
  ///
  /// @param fingerprint see [ArchiveIdentity.User]
  public record Setup(
      Environment environment,
      LocalNodes nodes,
      Zones zones,
      SystemTable system,
      Catalogue catalogue,
      ArchiveRecords records,
      ArchiveOptions options,
      String fingerprint) {}

  /// @param isChangeConfirmed whether the operator has confirmed a change of the location
  public ArchiveGuard(Setup setup, ObjectStore objects, boolean isChangeConfirmed) {
    this.isChangeConfirmed = isChangeConfirmed;
    this.setup = setup;
    this.objects = objects;
    this.identity =
        new CachedRecord<>(
            setup.system,
            setup.catalogue,
            ArchiveIdentity.KEY,
            ArchiveIdentity.CODEC,
            ArchiveIdentity.NONE);
    this.random = setup.environment.entropy().stream("archive-guard");
    setup.catalogue.onItemChange(ArchiveIdentity.KEY::equals, task::wake);
  }

  public BackgroundTask task() {
    return task;
  }

  /// Returns what the operator must attend to, or an empty string. Does not block.
  public String problem() {
    return state.problem;
  }

  /// Fails if a single process has a new fingerprint, and does not find its archive. Its directory
  /// may not record the previous location, or may have moved to a machine without the mount.
  public void requireStartable() throws IOException {
    boolean isSingleProcess = !setup.zones.mayGrow() && setup.nodes.size() >= members().size();
    if (isChangeConfirmed || !isSingleProcess) {
      return;
    }
    ArchiveIdentity known = identity.read();
    if (known.id().isEmpty() || known.users().contains(self(false))) {
      return;
    }
    String cause = "";
    try {
      if (exists(known.id())) {
        return;
      }
    } catch (IOException e) {
      cause = " (" + e.getMessage() + ")";
    }
    throw new IOException(
        "this data directory has used an archive that this start does not find"
            + cause
            + ". Correct --archive or mount the directory, or continue without its backups and history with --previous-archive unknown");
  }

  private void runOnce() throws IOException {
    task.wakeAfter(setup.options.timing().pollInterval());
    try {
      if (hasAdopted() || !isRouter()) {
        requireAdmission();
        requireMarker();
      }
    } catch (IOException e) {
      task.deferred("cannot use the archive", e);
    }
    State known = state;
    ArchiveIdentity.User self = self(known.standing == Standing.REJECTED);
    if ((known.standing == Standing.ADMITTED || self.isRejected())
        && !isRouter()
        && !current().users().contains(self)) {
      identity.update(it -> it.id().equals(known.id) ? it.with(self, members()) : it);
    }
  }

  private ArchiveIdentity.User self(boolean isRejected) {
    return new ArchiveIdentity.User(
        NodeIdentity.node(setup.nodes.self()), setup.fingerprint, isRejected);
  }

  /// A router only reads the archive, so a copy does no harm there.
  private boolean isRouter() {
    return setup.zones.of(setup.nodes.self()).isEmpty();
  }

  private ArchiveIdentity current() throws IOException {
    try {
      return identity.cached();
    } catch (ApiException e) {
      throw asOutage(e);
    }
  }

  private static IOException asOutage(ApiException cause) {
    return new IOException("cannot check the archive: " + cause.getMessage(), cause);
  }

  boolean hasAdopted() throws IOException {
    return !current().id().isEmpty();
  }

  /// Fails unless this process may change its archive.
  public void requireAdmission() throws IOException {
    String id = current().id();
    // The default archive is inside the data directory, and needs no marker.
    boolean isExempt = id.isEmpty() && !setup.options.archivesAll();
    if (isExempt || state.is(Standing.ADMITTED, id)) {
      return;
    }
    lock.lock();
    try {
      if (failure != null && failure.id.equals(id) && now() - failure.at < RETRY_DELAY.toNanos()) {
        throw failure.repeated();
      }
      try {
        awaitDecision(failure == null || !failure.id.equals(id) ? START_WAIT : Duration.ZERO);
      } catch (IOException e) {
        failure = new Failure(id, e, now());
        throw e;
      }
    } finally {
      lock.unlock();
    }
  }

  private void awaitDecision(Duration patience) throws IOException {
    long deadline = now() + patience.toNanos();
    try {
      for (int retries = 0; !check(); retries++) {
        if (now() - deadline >= 0) {
          throw refuse(
              state.id,
              state.standing,
              state.id.isEmpty() || exists(state.id) ? UNSHARED : FOREIGN);
        }
        setup.environment.tasks().pause(POLLS.delay(retries));
      }
    } catch (ApiException e) {
      throw asOutage(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is shutting down");
    }
  }

  private long now() {
    return setup.environment.clock().monotonicNanos();
  }

  /// Fails if the cluster has adopted an archive, and its marker is missing now.
  void requireMarker() throws IOException {
    String id = current().id();
    if (!id.isEmpty() && !exists(id)) {
      throw refuse(id, Standing.WAITING, FOREIGN);
    }
  }

  private boolean exists(String id) throws IOException {
    return !id.isEmpty() && objects.get(ArchiveIdentity.marker(id)) != null;
  }

  private IOException refuse(String id, Standing standing, String problem) {
    state = new State(id, state.is(Standing.REJECTED, id) ? Standing.REJECTED : standing, problem);
    return new IOException(problem);
  }

  /// Keeps the reported problem until the check has ended.
  private void enter(String id, Standing standing) {
    if (!state.is(Standing.REJECTED, id)) {
      state = new State(id, standing, state.problem);
    }
  }

  /// Returns whether the process is admitted, or false if that depends on other nodes.
  private boolean check() throws IOException {
    String timeline = setup.records.timeline().id();
    ArchiveIdentity known = identity.read();
    String id = known.id();
    if (state.is(Standing.ADMITTED, id)) {
      return true;
    }
    boolean hasMarker = exists(id);
    if (state.standing == Standing.UNKNOWN && known.users().contains(self(true))) {
      enter(id, Standing.REJECTED);
    }
    if (hasMarker) {
      enter(id, Standing.WAITING);
      if (!isRouter() && !isShared(id)) {
        return false;
      }
      state = new State(id, Standing.ADMITTED, "");
      return true;
    }
    if (isRouter() || known.users().contains(self(false)) || state.is(Standing.REJECTED, id)) {
      throw refuse(id, Standing.WAITING, FOREIGN);
    }
    enter(id, Standing.RELOCATED);
    return adoptIfAgreed(id, timeline) && check();
  }

  /// Whether the other nodes confirm that they use this archive, and not its original.
  private boolean isShared(String id) throws IOException {
    boolean wasRejected = state.is(Standing.REJECTED, id);
    if (!wasRejected && ArchiveProbe.peers(setup.nodes, members()).isEmpty()) {
      return true;
    }
    ArchiveProbe probe = probe(id, _ -> false);
    if (probe.countFinders(Standing.ADMITTED) > 0) {
      return true;
    }
    // After a rolling restart, no admitted node is left, but the copy is still incomplete.
    if (wasRejected
        || probe.count(Standing.ADMITTED) > 0
        || probe.countFinders(Standing.REJECTED) > 0) {
      throw refuse(id, Standing.REJECTED, COPY);
    }
    return 2 * probe.missedBy().size() <= probe.results().size();
  }

  /// Adopts this archive if most nodes are relocated to it. Writes nothing while the cluster uses
  /// another one.
  private boolean adoptIfAgreed(String id, String timeline) throws IOException {
    ArchiveProbe survey = ArchiveProbe.send(setup.nodes, members(), new FindProbe(id, id));
    if (survey.count(Standing.ADMITTED) + survey.count(Standing.REJECTED) > 0) {
      throw refuse(id, Standing.REJECTED, FOREIGN);
    }
    if (!isMajority(survey.count(Standing.RELOCATED))
        || (!id.isEmpty() && !isChangeConfirmed)
        || (!id.isEmpty() && !objects.list(ArchiveLayout.REGIONS, "").isEmpty())) {
      return false;
    }
    Predicate<ArchiveProbe> isAgreed = it -> isMajority(it.countFinders(Standing.RELOCATED));
    ArchiveProbe probe = probe(id, isAgreed);
    if (isAgreed.test(probe)) {
      replace(id, probe.id(), timeline);
    }
    return isAgreed.test(probe);
  }

  private Set<Integer> members() {
    return setup.zones.zones().keySet();
  }

  private boolean isMajority(long others) {
    return 2 * (others + setup.nodes.size()) > members().size();
  }

  /// Writes a new object, and has the other nodes look for it.
  ///
  /// @param isKept whether the object is to become a marker
  private ArchiveProbe probe(String id, Predicate<ArchiveProbe> isKept) throws IOException {
    String next = RegionId.random(random);
    objects.put(ArchiveIdentity.marker(next), new byte[0]);
    ArchiveProbe probe = ArchiveProbe.send(setup.nodes, members(), new FindProbe(id, next));
    if (!isKept.test(probe)) {
      objects.delete(List.of(ArchiveIdentity.marker(next)));
    }
    return probe;
  }

  /// Makes this process's archive the cluster's, unless it already is.
  ///
  /// @throws ApiException a ValidationException if a running node has another archive
  public void adopt() throws IOException {
    lock.lock();
    try {
      String timeline = setup.records.timeline().id();
      String id = identity.read().id();
      boolean isAdmitted = !isRouter() && state.is(Standing.ADMITTED, id) && exists(id);
      Predicate<ArchiveProbe> isNeeded =
          it -> it.missedBy().isEmpty() && !isAdmitted && it.count(Standing.ADMITTED) == 0;
      ArchiveProbe probe = probe(id, isNeeded);
      if (!probe.missedBy().isEmpty()) {
        throw ApiException.validation(
            "These nodes cannot reach the archive of the process that received the request: "
                + probe.missedBy()
                + ". Start all nodes and routers with the same --archive, and retry");
      }
      if (isNeeded.test(probe)) {
        replace(id, probe.id(), timeline);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Records a new marker, unless another process was first. Only a copy of the previous archive
  /// can continue its timeline. The timeline changes first, so that a crash cannot skip that.
  private void replace(String previous, String next, String timeline) throws IOException {
    if (!previous.isEmpty() && !exists(previous) && identity.read().id().equals(previous)) {
      setup
          .records
          .startTimeline(timeline, random)
          .ifPresent(started ->
              setup.records.raiseAlarm(
                  "the cluster has changed to an archive without its history; timeline "
                      + started.id()
                      + " starts with new snapshots, and earlier times and backups are only in the previous archive"));
    }
    ArchiveIdentity adopted = new ArchiveIdentity(next, List.of());
    if (!identity.update(it -> it.id().equals(previous) ? adopted : it).id().equals(next)) {
      objects.delete(List.of(ArchiveIdentity.marker(next)));
    } else if (!previous.isEmpty()) {
      setup.records.requestAudit();
    }
  }

  /// Responds to another process's probe. A process whose archive has never responded does not try
  /// it, because a mistyped endpoint would then delay the other nodes.
  ProbeResult find(FindProbe request) {
    State known = state;
    if (known.standing == Standing.UNKNOWN || !known.id.equals(request.archive())) {
      return new ProbeResult(Standing.UNKNOWN, false);
    }
    boolean isAdmitted = known.standing == Standing.ADMITTED;
    try {
      boolean isFound = exists(request.probe());
      boolean isUnmounted = isAdmitted && !exists(known.id);
      return new ProbeResult(isUnmounted ? Standing.WAITING : known.standing, isFound);
    } catch (IOException _) {
      return new ProbeResult(Standing.UNKNOWN, false);
    }
  }
}
