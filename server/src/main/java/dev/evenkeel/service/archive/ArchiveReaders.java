package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Opens [ArchiveReader]s. Readers of a timeline share one copy of its journals, which is discarded
/// after a while. Thread-safe.
public final class ArchiveReaders implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(ArchiveReaders.class.getName());

  private static final Duration LIFETIME = Duration.ofMinutes(5);

  private final Environment environment;
  private final ObjectStore objects;
  private final ScratchStore.Opener stores;
  private final Supplier<String> ownTimeline;
  private final Map<String, ObjectStore> sources;
  private final Consumer<String> alarm;
  private final Map<String, Shared> shared = new ConcurrentHashMap<>();

  /// @param alarm shows a damaged snapshot to the operator; may block
  public ArchiveReaders(
      Environment environment,
      ObjectStore objects,
      ScratchStore.Opener stores,
      Supplier<String> ownTimeline,
      Map<String, ObjectStore> sources,
      Consumer<String> alarm) {
    this.alarm = alarm;
    this.sources = sources;
    this.environment = environment;
    this.objects = objects;
    this.stores = stores;
    this.ownTimeline = ownTimeline;
  }

  /// Finds a timeline, which may be in another archive; see [Backup.Moment].
  public RegionArchive archive(String timeline) throws IOException {
    int at = timeline.indexOf(Backup.Moment.SOURCE);
    return at < 0
        ? new RegionArchive(objects, timeline)
        : new RegionArchive(source(timeline.substring(at + 1)), timeline.substring(0, at));
  }

  /// Whether a source is the cluster's own archive. A configured source keeps its name.
  boolean isOwn(String source) {
    return source.equals(Backup.Moment.OWN_SOURCE) && !sources.containsKey(source);
  }

  String ownTimeline() {
    return ownTimeline.get();
  }

  ObjectStore source(String name) throws IOException {
    // The cluster's own store already decrypts the objects.
    @Nullable ObjectStore source =
        isOwn(name) ? new ForeignArchive(objects, () -> EncryptionKeys.NONE) : sources.get(name);
    if (source == null) {
      throw new IOException(
          "'"
              + name
              + "' is not in --restore-sources; start every node and router with --restore-sources NAME=LOCATION"
              + (sources.isEmpty() ? "" : ", or use " + String.join(" or ", sources.keySet())));
    }
    return source;
  }

  /// Opens a view that shares nothing, and so shows only what the archive holds now. Blocks.
  public ArchiveReader open(String timeline) throws IOException {
    return open(new Shared(timeline, archive(timeline)), environment.clock().monotonicNanos());
  }

  /// Opens a view of everything that was archived before the given time. Blocks.
  ///
  /// @param asOfNanos a time on the monotonic clock
  public ArchiveReader open(String timeline, long asOfNanos) throws IOException {
    RegionArchive archive = archive(timeline);
    return open(
        Objects.requireNonNull(
            shared.compute(
                timeline,
                (_, known) -> (known == null ? share(timeline, archive) : known).retain())),
        asOfNanos);
  }

  private Shared share(String timeline, RegionArchive archive) {
    Shared view = new Shared(timeline, archive);
    environment
        .tasks()
        .after(LIFETIME, () -> environment.tasks().fork("journal-expiry", view::expire));
    return view;
  }

  private ArchiveReader open(Shared view, long asOfNanos) throws IOException {
    boolean isOpen = false;
    try {
      ArchiveReader reader =
          new ArchiveReader(
              environment.tasks(),
              view.coverage(asOfNanos),
              view.tail,
              damage -> report(view.timeline, damage),
              view::release);
      isOpen = true;
      return reader;
    } finally {
      if (!isOpen) {
        view.release();
      }
    }
  }

  private void report(String timeline, String damage) {
    String message =
        "a rebuild from timeline "
            + timeline
            + " skipped a snapshot: "
            + damage
            + "; its result is exact if it finishes, and 'evenkeel archive verify' clears this alarm";
    LOGGER.log(System.Logger.Level.WARNING, message);
    try {
      alarm.accept(message);
    } catch (ApiException _) {
      // The catalogue is unavailable, which must not stop the rebuild.
    }
  }

  /// Explains why the failed rebuild of a backup from the log can never succeed, or returns an
  /// empty string if a retry may help. Blocks.
  public String loss(Backup backup) throws IOException {
    Backup.Moment moment = Objects.requireNonNull(backup.moment());
    try (ArchiveReader reader = open(moment.region(), environment.clock().monotonicNanos())) {
      return reader.loss(backup.table().schema().partitioning(), moment);
    }
  }

  /// Reads only what a timeline covers, without its journals' batches. Blocks.
  public Coverage coverage(String timeline) throws IOException {
    RegionArchive archive = archive(timeline);
    return timeline.equals(ownTimeline.get())
        ? new Coverage(archive)
        : Coverage.ofLostRegion(archive);
  }

  @Override
  public void close() {
    shared.values().forEach(Shared::expire);
  }

  private final class Shared {
    private final String timeline;
    private final JournalTail tail;

    /// The open readers, plus one while the copy is shared.
    private final AtomicInteger users = new AtomicInteger(1);

    /// Guards the fields below.
    private final ReentrantLock lock = new ReentrantLock();

    private @Nullable Coverage coverage;
    private long readAt;

    Shared(String timeline, RegionArchive archive) {
      this.timeline = timeline;
      this.tail = new JournalTail(environment.tasks(), archive, stores);
    }

    Shared retain() {
      users.incrementAndGet();
      return this;
    }

    void release() {
      if (users.decrementAndGet() == 0) {
        tail.close();
      }
    }

    void expire() {
      if (shared.remove(timeline, this)) {
        release();
      }
    }

    Coverage coverage(long asOfNanos) throws IOException {
      lock.lock();
      try {
        if (coverage == null || readAt - asOfNanos < 0) {
          long now = environment.clock().monotonicNanos();
          Coverage next = ArchiveReaders.this.coverage(timeline);
          if (timeline.equals(ownTimeline.get())) {
            tail.load(next.journals());
          } else {
            tail.loadFromCopy(next.journals());
          }
          coverage = next;
          readAt = now;
        }
        return coverage;
      } finally {
        lock.unlock();
      }
    }
  }
}
