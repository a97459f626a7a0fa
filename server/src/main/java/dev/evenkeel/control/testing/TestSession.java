package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FunctionRole;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.FunctionTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of the test controls. A reset replaces the database, but not this object. Thread-safe.
public final class TestSession {
  private static final int WARNINGS_MAX = 100;
  private static final int LOG_BYTES_PER_HISTORY_BYTE = 4;

  /// The operations that leave nothing behind for the next run of a sweep.
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(Describe|List).*|(Check|Continue)Sweep|(Begin|End)Action|AddFault|ClearFaults|UseRole|GetAdvice");

  static final String SWEEP_ENDED =
      "The sweep was ended by a reset, another sweep or the end of its test; a sweep needs the database to itself";

  /// Tables, items and triggers as they once were.
  ///
  /// @param bytes the heap that the copy takes
  /// @param loader fills an empty database; blocks, and throws an [ApiException] on failure
  public record Snapshot(long bytes, Consumer<Dispatcher> loader) {}

  private final Clock clock;
  private final Supplier<Snapshot> snapshots;
  private final Faults faults;
  private final RequestLog log = new RequestLog();
  private final WriteHistory history =
      new WriteHistory(() -> log.bytesMax() / LOG_BYTES_PER_HISTORY_BYTE);
  private final Advisor advisor;
  private final Set<String> initWarnings;

  /// The warnings that no response has carried yet.
  private final Queue<String> warnings = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean isResetPrepared = new AtomicBoolean();
  private volatile @Nullable SavedState saved;
  private volatile @Nullable Long savedMillis;

  /// What the next database starts with; null for the files of `--init`.
  private volatile @Nullable SavedState next;

  /// Whether the current database is still being filled.
  private volatile boolean isLoading;

  private volatile @Nullable ControlledDatabase database;
  private volatile @Nullable ObservedFunctions functions;

  /// Stands for the current database, without keeping it in memory after a reset.
  private volatile Object generation = new Object();

  private volatile FunctionRoles roles = new FunctionRoles(List.of());

  /// The role under which the requests of root keys run, or null.
  private volatile FunctionRoles.@Nullable Session role;

  private volatile @Nullable Sweep sweep;
  private final AtomicLong sweeps = new AtomicLong();
  private final AtomicLong runs = new AtomicLong();

  /// The writes of the sweep's current run, or null.
  private volatile @Nullable UndoLog undoLog;

  /// Whether the test reads a stream, which would show the writes of an [UndoLog].
  private volatile boolean readsStream;

  /// @param snapshots copies the current database; blocks, and throws an [ApiException] on failure
  /// @param initWarnings the warnings that the process has passed on already; thread-safe
  public TestSession(
      Clock clock, Supplier<Snapshot> snapshots, Set<String> initWarnings, Advisor advisor) {
    this.initWarnings = initWarnings;
    this.clock = clock;
    this.snapshots = snapshots;
    this.advisor = advisor;
    this.faults = new Faults(clock, this::warn);
  }

  Faults faults() {
    return faults;
  }

  /// Returns the heap that the saved state and the start of a sweep take.
  public long savedBytes() {
    return Stream.of(saved, next)
        .filter(Objects::nonNull)
        .distinct()
        .mapToLong(state -> state.tables().bytes())
        .sum();
  }

  /// Makes the request log keep less than its usual amount.
  public void limitRequestLog(long bytes) {
    log.limit(bytes);
  }

  RequestLog log() {
    return log;
  }

  WriteHistory history() {
    return history;
  }

  Advisor advisor() {
    return advisor;
  }

  ControlledDatabase database() {
    return Objects.requireNonNull(database);
  }

  ObservedFunctions functions() {
    return Objects.requireNonNull(functions);
  }

  RecordedCall record(String operation, byte[] body, Caller caller) {
    @Nullable Sweep current = sweep;
    @Nullable Step step = current == null ? null : current.step();
    boolean isOfApplication = current == null || (step != null && step.isOfApplication());
    boolean isAdvised = isOfApplication && (current == null || current.isFirstRun());
    Object receiving = generation;
    RecordedCall recorded =
        new RecordedCall(
            operation,
            body,
            caller,
            new RecordedCall.Arrival(
                clock.wallMillis(),
                step,
                isOfApplication && caller.origin().principal().isRoot() ? role : null,
                (call, effects) -> onResponse(receiving, call, effects, isAdvised)),
            undoLog);
    if (current != null) {
      current.onArrival(recorded);
    }
    return recorded;
  }

  /// Called for each request of a client, including those that are not recorded.
  void onOperation(String operation) {
    @Nullable UndoLog undo = undoLog;
    if (operation.equals("GetRecords") || operation.equals("GetShardIterator")) {
      readsStream = true;
    } else if (undo != null
        && !DataOperations.contains(operation)
        && !HARMLESS.matcher(operation).matches()) {
      undo.onOtherChange();
    }
  }

  /// A request that a reset overtakes belongs to a database that is gone, and is not recorded.
  private void onResponse(
      Object receiving, RecordedCall call, @Nullable CallEffects effects, boolean isAdvised) {
    @Nullable ControlledDatabase current = database;
    if (!receiving.equals(generation) || current == null || call.isInternal()) {
      return;
    }
    log.add(call);
    if (effects == null) {
      return;
    }
    effects.changes().forEach(change -> history.add(change, call.isWriteTransaction()));
    if (call.operation().equals("DeleteTable") && call.hasSucceeded()) {
      history.forget(call.tables());
    }
    TestObserver.Setting setting = new TestObserver.Setting(receiving, current.catalogue(), roles);
    @Nullable Step step = call.step();
    if (isAdvised) {
      advisor.observe(test -> test.onResponse(setting, call, effects));
    } else if (step != null && step.isOfApplication()) {
      // The code that handles a fault may need further permissions.
      advisor.observe(test -> test.addNeeds(setting, call, effects));
    }
  }

  /// Returns the transport through which a new database must call its functions.
  public FunctionTransport observe(FunctionTransport transport) {
    ObservedFunctions observed = new ObservedFunctions(transport, this);
    functions = observed;
    return observed;
  }

  /// @param caller may belong to a database that a reset has replaced
  boolean redelivers(ObservedFunctions caller, String function) {
    @Nullable Run run = acting();
    return caller.equals(functions)
        && ((run != null && run.redelivers(function)) || faults.redelivers());
  }

  /// @param failure why the call has failed, or null
  void onInvoked(ObservedFunctions caller, String function, @Nullable String failure) {
    @Nullable Sweep current = sweep;
    if (caller.equals(functions)) {
      Stream.ofNullable(acting()).forEach(run -> run.onInvoked(function));
      if (current == null || current.isFirstRun()) {
        advisor.observe(test -> test.onInvoked(function, failure));
      }
    }
  }

  private @Nullable Run acting() {
    @Nullable Sweep current = sweep;
    return current == null ? null : current.acting();
  }

  public void setRoles(List<FunctionRole> all) {
    roles = new FunctionRoles(all);
  }

  /// @param function null to return to the callers' own permissions
  /// @throws ApiException if the function has no usable role
  void useRole(@Nullable String function) {
    role = function == null ? null : roles.session(function);
  }

  /// Whether a table must stay CREATING for now.
  public boolean holdsCreation(Table table) {
    return faults.holdsCreation(table);
  }

  /// Whether a table's expired items must stay for now.
  public boolean holdsExpiry(Table table) {
    @Nullable Sweep current = sweep;
    return faults.holdsExpiry(table) || (current != null && current.holdsExpiry(table));
  }

  /// Whether the test has left the server's quick deletion of expired items in place.
  boolean expiresAtOnce(Table table) {
    return !faults.holdsExpiry(table) && database().ttlDelay().get().isZero();
  }

  /// Returns the creation time for the stream of a new table.
  public long streamStart(String table, long nowMillis) {
    @Nullable SavedState state = next;
    return isLoading && state != null
        ? state.streamStarts().getOrDefault(table, nowMillis)
        : nowMillis;
  }

  /// Each reset reads the files again, so only the first of equal warnings is passed on.
  public void onInitWarning(String warning) {
    if (initWarnings.add(warning)) {
      warn("--init: " + warning);
    }
  }

  /// The next response of a control carries the warning.
  public void warn(String warning) {
    if (warnings.size() < WARNINGS_MAX) {
      warnings.add(PlainText.line(warning));
    } else if (warnings.size() == WARNINGS_MAX) {
      warnings.add("further warnings were left out");
    }
  }

  /// Adds the new warnings to a response.
  JsonOut withWarnings(JsonOut out) {
    List<String> taken = new ArrayList<>();
    for (String each = warnings.poll(); each != null; each = warnings.poll()) {
      taken.add(each);
    }
    return out.strings("warnings", taken);
  }

  /// The saved items count as old, so no read of a sweep misses them. Blocks.
  void save() {
    saved = SavedState.of(snapshots.get(), database(), List.of());
    savedMillis = clock.wallMillis();
    history.replace(List.of());
  }

  /// Returns when the state was last saved, or null if a reset loads the files of `--init`.
  @Nullable Long savedMillis() {
    return savedMillis;
  }

  /// Ends any sweep. The server resets before it sends the caller's response.
  void prepareReset() {
    role = null;
    readsStream = false;
    prepare(null, saved);
  }

  /// The server runs the requests of [TestOperations#MAY_RESET] one at a time.
  private void prepare(@Nullable Sweep upcoming, @Nullable SavedState state) {
    @Nullable Sweep previous = sweep;
    sweep = upcoming;
    if (previous != null && !previous.equals(upcoming)) {
      previous.cancel();
    }
    next = state;
    isLoading = true;
    faults.onReset();
    isResetPrepared.set(true);
  }

  /// Returns whether the latest request needs a reset, but only once.
  public boolean takePreparedReset() {
    return isResetPrepared.getAndSet(false);
  }

  /// A runner abandons a slow test without stopping it. Its sweep would keep resetting the database
  /// under the next test, so it ends here, and its starting state returns.
  void onTestEnd() {
    faults.onTestEnd();
    role = null;
    @Nullable Sweep abandoned = sweep;
    if (abandoned != null) {
      warn("the test ended during its sweep or race; give it a longer timeout");
      prepare(null, abandoned.start());
    }
  }

  /// Replaces any earlier sweep, whose test may have timed out. Blocks.
  ///
  /// @param searches receives the sweep's ID
  Sweep startSweep(LongFunction<Search> searches, boolean hasBefore) {
    long id = sweeps.incrementAndGet();
    Search search = searches.apply(id);
    SavedState start = SavedState.of(snapshots.get(), database(), history.entries());
    Sweep started = new Sweep(id, start, search, hasBefore, this);
    restore(started, start, sweep == null ? new UndoLog(database(), "") : null);
    return started;
  }

  /// Returns the sweep in progress, or null.
  @Nullable Sweep sweep() {
    return sweep;
  }

  /// @throws ApiException unless that sweep is in progress
  Sweep sweep(long id) {
    @Nullable Sweep current = sweep;
    if (current == null || current.id() != id) {
      throw ApiException.validation(SWEEP_ENDED);
    }
    return current;
  }

  /// Prepares the next run, or the return to the state before the sweep if it has ended.
  void continueSweep(Sweep current) {
    // After the sweep, a stream must not show the writes of its runs.
    boolean mustReset = current.isDone() && !current.start().streamStarts().isEmpty();
    restore(current.isDone() ? null : current, current.start(), mustReset ? null : undoLog);
  }

  /// Returns to a state by undoing writes if possible, and otherwise prepares a reset. Blocks.
  ///
  /// @param upcoming the sweep whose next run begins then, or null
  /// @param changes the writes since that state, or null if they are unknown
  private void restore(@Nullable Sweep upcoming, SavedState state, @Nullable UndoLog changes) {
    // A request that an action has left behind could interfere with the undo.
    UndoLog meanwhile = newUndoLog();
    undoLog = meanwhile;
    if (changes == null
        || readsStream
        || (upcoming != null && database().tables().stream().anyMatch(upcoming::needsExpired))
        || !changes.undo()
        || meanwhile.hasRequests()) {
      prepare(upcoming, state);
    } else {
      sweep = upcoming;
      next = state;
      onRestored(state.history());
    }
  }

  private UndoLog newUndoLog() {
    return new UndoLog(database(), Long.toString(runs.incrementAndGet()));
  }

  /// Returns what a new database starts with, or null for the files of `--init`.
  public @Nullable Snapshot initialState() {
    @Nullable SavedState state = next;
    return state == null ? null : state.tables();
  }

  /// Call when a new database has its initial state, before it serves clients. Blocks.
  public void onInitialized(ControlledDatabase initialized) {
    @Nullable SavedState state = next;
    if (state != null) {
      state.identities().forEach(initialized.identities()::create);
    }
    database = initialized;
    isLoading = false;
    onRestored(state == null ? List.of() : state.history());
  }

  private void onRestored(List<WriteHistory.Entry> writes) {
    generation = new Object();
    history.replace(writes);
    faults.onReset();
    log.onReset();
    @Nullable Sweep current = sweep;
    undoLog = current == null ? null : newUndoLog();
    if (current != null) {
      current.beginRun();
    }
  }
}
