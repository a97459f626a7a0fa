package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Scrub's state in the system table. Every process caches the items. Times are epoch milliseconds
/// on the region clock, or 0 for never. Thread-safe.
public final class ScrubStore {
  /// The meter of the bytes that scrub has read.
  public static final String METER = "scrub";

  private static final int FINDINGS_MAX = 50;
  private static final int TABLE_RUNS_MAX = 500;

  private static final Codec<Verified> VERIFIED =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("partitions", it.partitionsMillis)
                  .put("archive", it.archiveMillis)
                  .put("archived", it.withArchive)
                  .put("tables", it.tables.isEmpty() ? null : it.tables, TableRun::encodeAll),
          item ->
              new Verified(
                  item.number("partitions"),
                  item.number("archive"),
                  item.number("archived"),
                  item.has("tables") ? item.list("tables", TableRun::decode) : List.of()));

  private static final Codec<List<ScrubFinding>> FINDINGS =
      new Codec<>(
          it -> new ItemFields().putList("findings", it, ScrubFinding::encode),
          item -> item.list("findings", ScrubFinding::decode));

  private static final Codec<List<FilePass>> FILES =
      new Codec<>(
          it -> new ItemFields().putList("nodes", it, FilePass::encode),
          item -> item.list("nodes", FilePass::decode));

  private static final Codec<Claim> CLAIM =
      new Codec<>(
          it -> new ItemFields().put("node", it.node).put("since", it.millis),
          item -> new Claim((int) item.number("node"), item.number("since")));

  private final SystemTable items;
  private final Catalogue catalogue;
  private final List<Cached<?>> all = new ArrayList<>();
  private final BackgroundTask task =
      BackgroundTask.onDemand("scrub-watch", () -> all.forEach(Cached::refreshIfStale));

  private final Cached<ScrubRun> cycle;
  private final Cached<ScrubRun> request;
  private final Cached<Verified> verified;
  private final Cached<List<ScrubFinding>> findings;
  private final Cached<List<FilePass>> files;
  private final SystemRecord<Claim> claim;

  /// The latest runs in which every check was conclusive and none found an open difference.
  ///
  /// @param partitionsMillis the start of the latest such run
  /// @param archiveMillis the start of the latest such run that included the archive
  /// @param withArchive the number of partitions that this run compared with the archive
  /// @param tables the latest such run of each table that was scrubbed on its own after
  ///   `partitionsMillis`, oldest first
  public record Verified(
      long partitionsMillis, long archiveMillis, long withArchive, List<TableRun> tables) {
    /// @param run a run over all tables or one whole table, in which every check succeeded
    public Verified after(ScrubRun run) {
      long started = run.startedMillis();
      if (!run.scope().isAll()) {
        return with(new TableRun(run.scope().table(), started));
      }
      boolean isArchiveNewer = run.scope().task().withArchive() && started > archiveMillis;
      return new Verified(
          Math.max(partitionsMillis, started),
          isArchiveNewer ? started : archiveMillis,
          isArchiveNewer ? run.counts().withArchive() : withArchive,
          tables.stream().filter(each -> each.startedMillis > started).toList());
    }

    private Verified with(TableRun run) {
      List<TableRun> next = new ArrayList<>(tables);
      next.removeIf(each -> each.table == run.table);
      if (next.size() >= TABLE_RUNS_MAX) {
        next.removeFirst();
      }
      next.add(run);
      return new Verified(partitionsMillis, archiveMillis, withArchive, List.copyOf(next));
    }
  }

  /// A run that found one table intact.
  ///
  /// @param table the table's ID
  public record TableRun(long table, long startedMillis) {
    private static AttributeValue encodeAll(List<TableRun> runs) {
      return new AttributeValue.L(
          runs.stream()
              .map(each ->
                  ItemFields.tuple(
                      AttributeValue.N.of(each.table), AttributeValue.N.of(each.startedMillis)))
              .toList());
    }

    private static TableRun decode(AttributeValue value) {
      List<AttributeValue> tuple = ItemFields.asList(value);
      return new TableRun(ItemFields.asNumber(tuple.get(0)), ItemFields.asNumber(tuple.get(1)));
    }
  }

  /// A node's progress in checking its files.
  ///
  /// @param startedMillis the start of the current pass
  /// @param last the last file that this pass has checked, or an empty string
  /// @param verifiedMillis the start of the latest pass that found every file intact
  /// @param request the number of the latest request for which the node has read its files
  /// @param problem why a file could not be verified in the current pass or, while `last` is empty,
  ///   in the previous one; otherwise an empty string
  public record FilePass(
      int node,
      long startedMillis,
      String last,
      long verifiedMillis,
      long request,
      String problem) {
    private static final int PROBLEM_CHARS_MAX = 200;

    /// Returns the progress after one more file.
    ///
    /// @param failure why the file could not be verified, or an empty string
    public FilePass after(String file, String failure) {
      String first = last.isEmpty() || problem.isEmpty() ? failure : problem;
      return new FilePass(
          node,
          startedMillis,
          file,
          verifiedMillis,
          request,
          first.substring(0, Math.min(first.length(), PROBLEM_CHARS_MAX)));
    }

    /// Returns the start of the pass that follows this complete one.
    public FilePass successor(long nowMillis, long fulfilled) {
      boolean isIntact = last.isEmpty() || problem.isEmpty();
      return new FilePass(
          node,
          nowMillis,
          "",
          isIntact ? startedMillis : verifiedMillis,
          fulfilled,
          isIntact ? "" : problem);
    }

    private AttributeValue encode() {
      return new ItemFields()
          .put("node", node)
          .put("started", startedMillis)
          .put("last", last)
          .put("verified", verifiedMillis)
          .put("request", request)
          .put("problem", problem)
          .toValue();
    }

    private static FilePass decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new FilePass(
          (int) item.number("node"),
          item.number("started"),
          item.text("last"),
          item.number("verified"),
          item.number("request"),
          item.text("problem"));
    }
  }

  /// Names the one node that may stop to repair its files.
  private record Claim(int node, long millis) {
    static final Claim NONE = new Claim(0, 0);
  }

  public ScrubStore(SystemTable items, Catalogue catalogue) {
    this.items = items;
    this.catalogue = catalogue;
    this.cycle = new Cached<>("scrub-cycle", ScrubRun.CODEC, ScrubRun.NONE);
    this.request = new Cached<>("scrub-request", ScrubRun.CODEC, ScrubRun.NONE);
    this.verified = new Cached<>("scrub-verified", VERIFIED, new Verified(0, 0, 0, List.of()));
    this.findings = new Cached<>("scrub-findings", FINDINGS, List.of());
    this.files = new Cached<>("scrub-files", FILES, List.of());
    this.claim = new SystemRecord<>(items, "scrub-claim", CLAIM);
  }

  /// One item and its cached value.
  public final class Cached<T> {
    private final SystemRecord<T> record;
    private final T absent;

    /// Orders reads and writes, so that the cached value never goes back.
    private final ReentrantLock lock = new ReentrantLock();

    private volatile T value;
    private volatile boolean isStale = true;

    private Cached(String key, Codec<T> codec, T absent) {
      this.record = new SystemRecord<>(items, key, codec);
      this.absent = absent;
      this.value = absent;
      all.add(this);
      catalogue.onItemChange(
          key::equals,
          () -> {
            isStale = true;
            task.wake();
          });
    }

    /// Does not block, and may lag by a second.
    public T cached() {
      return value;
    }

    /// Blocks.
    public T read() {
      return update(UnaryOperator.identity());
    }

    /// See [SystemRecord#update].
    public T update(UnaryOperator<T> change) {
      boolean isKnown = false;
      lock.lock();
      try {
        isStale = false;
        T next = record.update(absent, change);
        value = next;
        isKnown = true;
        return next;
      } finally {
        if (!isKnown) {
          isStale = true;
          task.wake();
        }
        lock.unlock();
      }
    }

    private void refreshIfStale() {
      if (isStale) {
        read();
      }
    }
  }

  /// Returns the task that keeps the cache current.
  public BackgroundTask task() {
    return task;
  }

  /// Returns the current or latest scheduled run.
  public Cached<ScrubRun> cycle() {
    return cycle;
  }

  /// Returns the current or latest requested run.
  public Cached<ScrubRun> request() {
    return request;
  }

  public Cached<Verified> verified() {
    return verified;
  }

  /// Returns the findings, oldest first.
  public Cached<List<ScrubFinding>> findings() {
    return findings;
  }

  public Cached<List<FilePass>> files() {
    return files;
  }

  /// Adds a finding in place of an unresolved one with the same subject. If there are too many, the
  /// oldest resolved one is dropped, or else the oldest. Blocks.
  public void add(ScrubFinding finding) {
    findings.update(before -> {
      List<ScrubFinding> next = new ArrayList<>(before);
      next.removeIf(each -> !each.isResolved() && each.hasSameSubject(finding));
      if (next.size() >= FINDINGS_MAX) {
        next.remove(
            next.stream().filter(ScrubFinding::isResolved).findFirst().orElse(next.getFirst()));
      }
      next.add(finding);
      return List.copyOf(next);
    });
  }

  /// Marks the matching findings as resolved. Blocks.
  public void resolve(Predicate<ScrubFinding> filter) {
    findings.update(before ->
        before.stream()
            .map(each -> filter.test(each) ? each.with(ScrubFinding.State.RESOLVED) : each)
            .toList());
  }

  /// Returns a node's cached progress, or null if it has stored none.
  public @Nullable FilePass filePass(int node) {
    return files.cached().stream().filter(each -> each.node == node).findFirst().orElse(null);
  }

  /// Returns the cached time since which all partitions and the files of all given nodes have been
  /// verified.
  public long oldestVerifiedMillis(Set<Integer> nodes) {
    long oldest = verified.cached().partitionsMillis;
    for (int node : nodes) {
      @Nullable FilePass pass = filePass(node);
      oldest = Math.min(oldest, pass == null ? 0 : pass.verifiedMillis);
    }
    return oldest;
  }

  /// Whether a finding is unresolved, or an operator has requested a repair. Does not block.
  public boolean isRepairing() {
    ScrubRun run = request.cached();
    return !unresolved().isEmpty()
        || (run.isRunning() && run.scope().task().source() != ScrubMessage.CheckReplicas.MAJORITY);
  }

  /// Returns why the replicas of the selected partitions must stay where they are, or null. A move
  /// rebuilds a replica from the others, so it could destroy the only right one. Does not block.
  public @Nullable String objectionToMoves(LongPredicate partitions) {
    return unresolved().stream()
        .filter(each ->
            each.kind() == ScrubFinding.Kind.REPLICA
                && each.state() == ScrubFinding.State.OPEN
                && partitions.test(each.group()))
        .findFirst()
        .map(each ->
            "the replicas of partition "
                + each.group()
                + " differ; first choose the right one with 'evenkeel scrub repair "
                + each.group()
                + "'")
        .orElse(null);
  }

  /// Returns the cached findings that are not resolved.
  public List<ScrubFinding> unresolved() {
    return findings.cached().stream().filter(each -> !each.isResolved()).toList();
  }

  /// Stores a node's progress, and drops that of nodes that have left the cluster. Blocks.
  public void put(FilePass pass, Set<Integer> nodes) {
    files.update(before ->
        Stream.concat(
                before.stream().filter(each -> each.node != pass.node && nodes.contains(each.node)),
                Stream.of(pass))
            .toList());
  }

  /// Takes or renews the right to stop for a repair. Blocks.
  ///
  /// @return false if another node has taken it within the timeout
  public boolean claim(int node, long nowMillis, Duration timeout) {
    Claim own = new Claim(node, nowMillis);
    return own.equals(
        claim.update(
            Claim.NONE,
            it ->
                it.node == node || it.node == 0 || nowMillis - it.millis > timeout.toMillis()
                    ? own
                    : it));
  }

  /// Gives up the right to stop for a repair, if the node has it. Blocks.
  public void release(int node) {
    claim.update(Claim.NONE, it -> it.node == node ? Claim.NONE : it);
  }
}
