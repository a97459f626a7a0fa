package dev.evenkeel.control.epoch;

import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Holds a starting process until its cluster may run, and restarts it if that changes. Methods
/// block.
public final class EpochGate {
  private static final System.Logger LOGGER = System.getLogger(EpochGate.class.getName());
  private static final Backoff POLLS = Backoff.ofMillis(2, 200);

  /// The notice depends on the archive, which may come back while the cluster is stopped.
  private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(10);

  private final EpochContext context;
  private final @Nullable Disk directory;
  private final DirectoryCheck directories;
  private final RandomGenerator random;
  private final BackgroundTask watch = BackgroundTask.onDemand("epoch-watch", this::watch);

  /// What the operator can do, and when it was written. Null unless the cluster is stopped.
  private @Nullable ForkNotice notice;

  private long noticeAt;

  /// Whether the hosts list this process.
  private volatile boolean isListed;

  /// One attempt to get further.
  private interface Step {
    /// Returns what the process is waiting for, or an empty string.
    String take() throws IOException;
  }

  public EpochGate(EpochContext context) {
    this.context = context;
    this.directory = context.options().directory();
    this.directories = new DirectoryCheck(context);
    this.random = context.environment().entropy().stream("epoch");
  }

  /// Returns once the cluster is not a copy, or the operator has let it continue.
  ///
  /// @param refresh reads again what a long wait may have outdated
  public void pass(Runnable refresh) throws IOException {
    repeat(() -> {
      String reason = tryToPass();
      if (reason.isEmpty()) {
        refresh.run();
      }
      return reason;
    });
    if (directory != null) {
      for (String name : List.of(ForkNotice.REQUEST_FILE, ForkNotice.FILE)) {
        if (directory.exists(name)) {
          directory.delete(name);
        }
      }
    }
  }

  private String tryToPass() throws IOException {
    Epoch epoch = context.epoch();
    context.history().enter(epoch);
    if (epoch.evidence() != null) {
      return awaitFork(new Fork(context, epoch, random));
    }
    notice = null;
    if (epoch.isPending()) {
      new EpochChanges(context, epoch).apply();
      list();
      return "";
    }
    if (directory != null && new UnfinishedChanges(context).migrate(epoch)) {
      return tryToPass();
    }
    DirectoryCheck.Result files = directories.run();
    if (files == DirectoryCheck.Result.UNDECIDED) {
      return "waiting for a running storage node, to tell this cluster from a copy";
    }
    if (files == DirectoryCheck.Result.ORIGINAL && !isContradictedByArchive()) {
      return "";
    }
    context
        .history()
        .reportCopy(
            files == DirectoryCheck.Result.COPY ? Epoch.Evidence.FILES : Epoch.Evidence.ARCHIVE);
    return tryToPass();
  }

  /// A cluster records each claim before it writes it, so the record is read after the listing. If
  /// the cluster is running, the foreign claim is that of a copy, and the archiver handles it.
  private boolean isContradictedByArchive() {
    if (directory == null || context.archive() == null) {
      return false;
    }
    String timeline = context.history().timeline().id();
    List<String> writers = context.writersOf(timeline).orElse(List.of());
    Timeline recorded = context.history().timeline();
    return recorded.id().equals(timeline)
        && !recorded.writers().containsAll(writers)
        && !context.hasRunningPeer();
  }

  private String awaitFork(Fork fork) throws IOException {
    if (fork.forkIfSelfContained() || (directory != null && takeRequest(fork, directory))) {
      return tryToPass();
    }
    return "this cluster is a copy, because "
        + fork.describeEvidence()
        + ". It serves nothing until you run 'evenkeel fork' on one of its storage nodes";
  }

  /// Publishes the notice, and returns whether the operator has responded to it.
  private boolean takeRequest(Fork fork, Disk disk) throws IOException {
    String request = disk.readText(ForkNotice.REQUEST_FILE).strip();
    // A request that precedes the first notice was copied with the directory.
    boolean isResponse = notice != null;
    long now = context.environment().clock().monotonicNanos();
    if (notice == null || !request.isEmpty() || now - noticeAt >= NOTICE_INTERVAL.toNanos()) {
      ForkNotice next = fork.notice();
      for (ForkNotice.Way way : ForkNotice.Way.values()) {
        if (isResponse && request.equals(way.name()) && next.choice(way).refusal() == null) {
          fork.take(way);
          disk.delete(ForkNotice.FILE);
          disk.delete(ForkNotice.REQUEST_FILE);
          notice = null;
          return true;
        }
      }
      if (!request.isEmpty()) {
        disk.delete(ForkNotice.REQUEST_FILE);
      }
      disk.replace(ForkNotice.FILE, JsonTree.write(next));
      notice = next;
      noticeAt = now;
    }
    return false;
  }

  /// Returns once the partitions have the changes of a new epoch. Autoadmin must be running, but
  /// nothing that writes items.
  public void awaitPartitions() throws IOException {
    if (context.history().epoch().isPending()) {
      repeat(this::tryToBegin);
    }
  }

  private String tryToBegin() {
    Epoch epoch = context.history().epoch();
    context.catalogue().refresh();
    @Nullable Table table = new EpochChanges(context, epoch).unconfigured();
    if (table != null && context.epoch().equals(epoch)) {
      return "waiting for the partitions of table " + table.name() + "; start all nodes";
    }
    Epoch.in(context.system())
        .update(Epoch.FIRST, it -> it.id().equals(epoch.id()) ? it.begun() : it);
    LOGGER.log(
        System.Logger.Level.INFO,
        "epoch " + epoch.number() + " has begun: " + epoch.id() + ", " + epoch.reason());
    return "";
  }

  private void repeat(Step step) throws IOException {
    try {
      for (int retries = 0; ; retries++) {
        String reason = attempt(step);
        context.options().onWait().accept(reason);
        if (reason.isEmpty()) {
          return;
        }
        context.environment().tasks().pause(POLLS.delay(retries));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node was stopped before its cluster could run", e);
    }
  }

  private static String attempt(Step step) {
    try {
      return step.take();
    } catch (IOException | ApiException e) {
      return "cannot check whether this cluster is a copy: " + e.getMessage();
    }
  }

  /// Returns the task that restarts the process when its epoch stops or ends. It also lists the
  /// process, which a full disk must be able to delay without delaying the start.
  public BackgroundTask task() {
    context.catalogue().onItemChange(Epoch.KEY::equals, watch::wake);
    return watch;
  }

  private void watch() {
    Epoch epoch = context.epoch();
    if (epoch.evidence() != null || !epoch.id().equals(context.history().epoch().id())) {
      watch.stop();
      context.options().restart().run();
    } else if (!isListed) {
      list();
    }
  }

  private void list() {
    if (directory != null) {
      context.hosts().accept(context.options().fingerprint());
    }
    isListed = true;
  }
}
