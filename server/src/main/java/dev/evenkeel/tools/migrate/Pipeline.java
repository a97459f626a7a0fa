package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.RawJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Copies the items and applies the stream's changes on background threads, from [#start] until
/// [#close]. The caller must hold [StateDirectory.Lock#WRITER], and call [#poll] regularly.
final class Pipeline implements AutoCloseable {
  /// An attempt to write starts only this soon after a check of the target's tag. A check before
  /// every write would exceed AWS's limit for reading tags.
  static final Duration LEASE = Duration.ofSeconds(1);

  private static final long SAVE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);
  private static final Duration IDLE_PAUSE = Duration.ofMillis(10);
  private static final long STOP_SECONDS_MAX = 10;

  /// The amount of the spool that is applied at once.
  private static final int STEP_BYTES = 2 << 20;

  private final Migration migration;
  private final StateDirectory directory;
  private final MigrationState state;
  private final StreamSpooler spooler;
  private final Spool spool;
  private final ItemReader reader;
  private final ItemWriter writer;
  private final long sourceItems;
  private final Workers workers = new Workers();

  /// Held while changes are applied, so that [#close] can avoid interrupting a write.
  private final Semaphore applying = new Semaphore(1, true);

  private final AtomicLong appliedChanges = new AtomicLong();
  private final ReentrantLock leasing = new ReentrantLock();

  /// When the last successful check of the tag began. Guarded by [#leasing].
  private long leasedNanos = System.nanoTime() - LEASE.toNanos();

  private boolean isCopying;
  private long savedNanos = System.nanoTime();

  /// The time of the oldest change that is being applied, in epoch milliseconds.
  private volatile long applyingMillis = Long.MAX_VALUE;

  private Pipeline(
      Migration migration, StateDirectory directory, MigrationState state, StreamSpooler spooler)
      throws IOException, InterruptedException {
    this.migration = migration;
    this.directory = directory;
    this.state = state;
    this.spooler = spooler;
    RemoteTable.Description source = requireSameTables();
    spool = directory.spool(state.spooled());
    reader = migration.reader(source);
    writer =
        new ItemWriter(
            migration.target(), migration.target().describe().shape(), this::requireLease);
    isCopying = !state.isCopied();
    sourceItems = source.shape().items();
  }

  /// @param fetches whether to read every changed item from the source. An old record then cannot
  ///   undo a later write, however many empty pages lie between their records.
  static Pipeline start(
      Migration migration,
      StateDirectory directory,
      MigrationState state,
      StreamSpooler spooler,
      boolean fetches)
      throws IOException, InterruptedException {
    Pipeline pipeline = new Pipeline(migration, directory, state, spooler);
    pipeline.save(System.currentTimeMillis());
    pipeline.workers.start(() -> spooler.run(pipeline.spool));
    pipeline.workers.start(pipeline::watch);
    pipeline.workers.start(() -> pipeline.copyAndApply(fetches));
    return pipeline;
  }

  /// Waits briefly, saves the state if that is due, and throws if a thread has failed.
  void poll() throws IOException, InterruptedException {
    Thread.sleep(Migration.POLL_INTERVAL);
    workers.check();
    boolean hasJustCopied = isCopying && state.isCopied();
    if (hasJustCopied || System.nanoTime() - savedNanos >= SAVE_INTERVAL_NANOS) {
      // If this process is killed, its writes in flight have an unknown outcome.
      save(System.currentTimeMillis());
    }
    if (hasJustCopied) {
      isCopying = false;
      migration
          .reporter()
          .print(
              String.format(
                  Locale.ROOT,
                  "copied %s; following the stream until 'evenkeel migrate cutover'",
                  Migration.count(state.copiedItems.get(), "item")));
    }
  }

  private void save(long unknownWriteMillis) throws IOException {
    MigrationState snapshot = state.snapshot();
    snapshot.unknownWriteMillis = unknownWriteMillis;
    spool.sync(snapshot.spooled());
    directory.write(snapshot);
    spool.trim(snapshot.applied);
    savedNanos = System.nanoTime();
  }

  /// Whether the target has acknowledged all changes that have been read from the stream.
  boolean isIdle() {
    return state.isCopied() && state.applied == state.spooled();
  }

  /// Returns the last time at which a write of any run may have had an unknown outcome.
  long unknownWriteMillis() {
    return Math.max(state.unknownWriteMillis, migration.target().endpoint().unknownWriteMillis());
  }

  String progress() {
    long waitingMegabytes = (state.spooled() - state.applied) >> 20;
    if (!state.isCopied()) {
      long copied = state.copiedItems.get();
      return String.format(
          Locale.ROOT,
          "copying: %,d%s items, %,d MB of changes spooled",
          copied,
          sourceItems > copied ? String.format(Locale.ROOT, " of about %,d", sourceItems) : "",
          waitingMegabytes);
    }
    long lagMillis = System.currentTimeMillis() - Math.min(applyingMillis, spooler.readMillis());
    return String.format(
        Locale.ROOT,
        "following: lag %,d s, changes applied: %,d, %,d MB spooled",
        Math.max(0, lagMillis) / 1_000,
        appliedChanges.get(),
        waitingMegabytes);
  }

  private void watch() throws IOException, InterruptedException {
    while (true) {
      Thread.sleep(WATCH_INTERVAL);
      requireSameTables();
    }
  }

  /// Returns the source's description.
  RemoteTable.Description requireSameTables() throws IOException, InterruptedException {
    migration.target().require(state.binding.targetId());
    RemoteTable.Description source = migration.source().require(state.binding.sourceId());
    if (!source.streamArn().equals(state.binding.streamArn())) {
      throw new MigrationException(
          String.format(
              Locale.ROOT,
              "the stream of %s was disabled, so changes are missing; start a new migration with an empty target",
              migration.source()));
    }
    requireMark();
    return source;
  }

  private void requireMark() throws IOException, InterruptedException {
    if (!migration.target().hasMark(directory.id())) {
      throw new MigrationException(
          String.format(
              Locale.ROOT,
              "%s no longer has the tag %s=%s, so it was cut over or belongs to another migration",
              migration.target(),
              RemoteTable.MARK,
              directory.id()));
    }
  }

  /// Writes to the target unless it has been replaced or cut over.
  private void write(List<ItemWriter.Write> writes, ItemWriter.Rejections rejections)
      throws IOException, InterruptedException {
    if (writes.isEmpty()) {
      return;
    }
    migration.target().require(state.binding.targetId());
    writer.write(writes, rejections);
  }

  private void requireLease() throws IOException, InterruptedException {
    leasing.lockInterruptibly();
    try {
      long now = System.nanoTime();
      if (now - leasedNanos >= LEASE.toNanos()) {
        requireMark();
        leasedNanos = now;
      }
    } finally {
      leasing.unlock();
    }
  }

  private void copyAndApply(boolean fetches) throws IOException, InterruptedException {
    copy();
    while (true) {
      while (isIdle()) {
        applyingMillis = Long.MAX_VALUE;
        Thread.sleep(IDLE_PAUSE);
      }
      applying.acquire();
      try {
        applyStep(fetches);
      } finally {
        applying.release();
      }
    }
  }

  private void copy() throws IOException, InterruptedException {
    List<Workers.Task> scans = new ArrayList<>();
    for (int i = 0; i < state.segments.size(); i++) {
      int segment = i;
      ItemReader.PageHandler copyPage =
          (items, next) -> {
            write(items.stream().map(ItemWriter.Write::put).toList(), ItemWriter.FAIL);
            state.copiedItems.addAndGet(items.size());
            state.segments.set(segment, next);
          };
      scans.add(
          () -> reader.scan(segment, state.segments.size(), state.segments.get(segment), copyPage));
    }
    Workers.runAll(scans);
  }

  /// Applies the last change of each key in the next part of the spool.
  private void applyStep(boolean fetches) throws IOException, InterruptedException {
    Map<AttributeValue.M, Change> latest = new HashMap<>();
    long offset = state.applied;
    long count = 0;
    long oldestMillis = Long.MAX_VALUE;
    while (offset < state.spooled() && offset - state.applied < STEP_BYTES) {
      Spool.Frame frame = spool.read(offset);
      for (Change change : frame.changes()) {
        latest.put(change.key().item(), change);
        oldestMillis = Math.min(oldestMillis, change.millis());
      }
      count += frame.changes().size();
      offset = frame.next();
    }
    applyingMillis = oldestMillis;
    List<ItemWriter.Write> writes = new ArrayList<>();
    List<AttributeValue.M> toFetch = Collections.synchronizedList(new ArrayList<>());
    latest.forEach((key, change) -> {
      switch (fetches ? Change.Kind.FETCH : change.kind()) {
        case PUT -> writes.add(ItemWriter.Write.put(change.item()));
        case DELETE, EXPIRE -> writes.add(new ItemWriter.Write(change.key(), true));
        case FETCH -> toFetch.add(key);
      }
    });
    // The item of a rejected record may have been corrected since.
    write(writes, (key, _) -> toFetch.add(key));
    for (List<AttributeValue.M> keys : ItemReader.batches(toFetch, ItemReader.KEYS_MAX)) {
      Map<AttributeValue.M, RawJson> items = reader.get(keys);
      migration.source().require(state.binding.sourceId());
      write(
          keys.stream().map(key -> ItemWriter.Write.of(key, items.get(key))).toList(),
          ItemWriter.FAIL);
    }
    appliedChanges.addAndGet(count);
    state.applied = offset;
  }

  /// Stops the threads and saves the state.
  @Override
  public void close() throws IOException {
    boolean isInterrupted = Thread.interrupted();
    try {
      var _ = applying.tryAcquire(STOP_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      isInterrupted = true;
    }
    workers.close();
    state.unknownWriteMillis = unknownWriteMillis();
    save(state.unknownWriteMillis);
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
