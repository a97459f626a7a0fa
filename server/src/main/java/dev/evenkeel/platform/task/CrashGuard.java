package dev.evenkeel.platform.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Pauses the kinds of work that were running at repeated crashes of this process. Thread-safe.
///
/// A job resumes after a restart. If the job caused the crash, for example by exhausting the heap,
/// the node would never serve again. But a kill or a power failure looks the same, so each pause
/// ends automatically. The next pause is longer only if the work has run again before the crash.
///
/// ```
///        first use            start after a crash, from the third on
/// IDLE ------------> RUNNING ----------------------------------------> PAUSED
///  ^ ^------------------'  unused for a sweep, or an earlier crash       |
///  '---------------------------------------------------------------------'
///                      the pause ends, or an operator resumes the jobs
/// ```
///
/// The file has a line for each kind: its label, its crashes and its state. A planned stop deletes
/// it. It is never synced, because it must survive only the process. If it is lost or damaged, the
/// counts begin again. Earlier releases ignore it.
public final class CrashGuard {
  public static final String FILE = "jobs.running";

  /// The lengths of the pauses in production.
  public static final Backoff PAUSES = new Backoff(Duration.ofSeconds(30), Duration.ofHours(1));

  private static final System.Logger LOGGER = System.getLogger(CrashGuard.class.getName());
  private static final int CRASHES_TO_PAUSE = 3;
  private static final int CRASHES_MAX = 99;
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(30);

  /// Crashes are forgotten once the process has run for this long after the pause.
  private static final Duration PROBATION = Duration.ofHours(1);

  private static final Pattern LINE =
      Pattern.compile("([a-z-]+) +([0-9]{1,2}) (IDLE|RUNNING|PAUSED)");

  private final Disk disk;
  private final Clock clock;
  private final Map<Work, Account> accounts = new EnumMap<>(Work.class);

  /// Guards the file and all changes of state.
  private final ReentrantLock lock = new ReentrantLock();

  private boolean isStopping;

  private enum State {
    IDLE,
    RUNNING,
    PAUSED
  }

  private static final class Account {
    volatile State state = State.IDLE;
    volatile int crashes;

    /// Whether the work has run since the last sweep.
    volatile boolean isUsed;

    /// The end of the pause on the monotonic clock, or the start of the process if there was none.
    volatile long resumesAt;
  }

  /// Work that is paused now.
  public record Pause(Work work, int crashes, Duration left) {
    /// @param process such as `node 2`
    public static String describe(Work work, long crashes, String process) {
      return work.label()
          + " work is paused on "
          + process
          + ", because it was running at "
          + crashes
          + " crashes";
    }
  }

  private CrashGuard(Disk disk, Clock clock) {
    this.disk = disk;
    this.clock = clock;
    for (Work work : Work.values()) {
      accounts.put(work, new Account());
      account(work).resumesAt = clock.monotonicNanos();
    }
  }

  /// Returns a guard that records and pauses nothing.
  public static CrashGuard disabled(Environment environment) {
    CrashGuard guard = new CrashGuard(environment.disk(), environment.clock());
    guard.isStopping = true;
    return guard;
  }

  /// Counts the crash of the previous process, if there was one. Blocks.
  public static CrashGuard open(Disk disk, Clock clock, Backoff pauses) {
    CrashGuard guard = new CrashGuard(disk, clock);
    try {
      Matcher line = LINE.matcher(disk.readText(FILE));
      boolean hasCrashed = false;
      while (line.find()) {
        hasCrashed = true;
        guard.recover(
            line.group(1), Integer.parseInt(line.group(2)), State.valueOf(line.group(3)), pauses);
      }
      if (hasCrashed) {
        guard.save();
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "earlier crashes are not counted: " + e.getMessage());
    }
    return guard;
  }

  private void recover(String label, int crashes, State last, Backoff pauses) {
    accounts.forEach((work, account) -> {
      if (work.label().equals(label)) {
        account.crashes = Math.min(CRASHES_MAX, crashes + (last == State.RUNNING ? 1 : 0));
        if (last != State.IDLE && account.crashes >= CRASHES_TO_PAUSE) {
          Duration pause = pauses.delay(account.crashes - CRASHES_TO_PAUSE);
          account.resumesAt = clock.monotonicNanos() + pause.toNanos();
          account.state = State.PAUSED;
          LOGGER.log(
              System.Logger.Level.WARNING,
              Pause.describe(work, account.crashes, "this node")
                  + "; it resumes in "
                  + pause.toSeconds()
                  + " s");
        }
      }
    });
  }

  private Account account(Work work) {
    return Objects.requireNonNull(accounts.get(work));
  }

  /// Fails an attempt of work that is paused. A job that fails counts as stalled, which lets an
  /// operator cancel it.
  public void requireUnpaused(Work work) throws IOException {
    if (isPaused(work)) {
      throw new IOException(work.label() + " work is paused after repeated crashes of a node");
    }
  }

  boolean isPaused(Work work) {
    Account account = account(work);
    return account.state == State.PAUSED && account.resumesAt - clock.monotonicNanos() > 0;
  }

  /// See [Account#resumesAt].
  long resumesAt(Work work) {
    return account(work).resumesAt;
  }

  /// Records that work is about to run. It writes the file only if the work was idle.
  void onUse(Work work) {
    Account account = account(work);
    if (!work.pausesAfterCrashes() || (account.isUsed && account.state == State.RUNNING)) {
      return;
    }
    lock.lock();
    try {
      account.isUsed = true;
      if (account.state != State.RUNNING && !isPaused(work)) {
        account.state = State.RUNNING;
        save();
      }
    } finally {
      lock.unlock();
    }
  }

  public List<Pause> pauses() {
    long now = clock.monotonicNanos();
    return accounts.keySet().stream()
        .filter(this::isPaused)
        .map(
            work -> new Pause(work, account(work).crashes, Duration.ofNanos(resumesAt(work) - now)))
        .toList();
  }

  /// Ends all pauses. The counts remain, so one more crash pauses the work again.
  public void resume() {
    for (Pause pause : pauses()) {
      account(pause.work).resumesAt = clock.monotonicNanos();
    }
  }

  /// Returns the task that notices when work has ended.
  public BackgroundTask task() {
    return BackgroundTask.every("crash-guard", SWEEP_INTERVAL, this::sweep);
  }

  private void sweep() {
    lock.lock();
    try {
      String before = text();
      accounts.forEach((work, account) -> {
        if (!account.isUsed && !isPaused(work)) {
          account.state = State.IDLE;
        }
        if (clock.monotonicNanos() - account.resumesAt > PROBATION.toNanos()) {
          account.crashes = 0;
        }
        account.isUsed = false;
      });
      if (!text().equals(before)) {
        save();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Forgets all crashes, so that a restart with more memory resumes the jobs. Blocks.
  public void onPlannedStop() {
    lock.lock();
    try {
      isStopping = true;
      if (disk.exists(FILE)) {
        disk.delete(FILE);
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "this stop will count as a crash: " + e.getMessage());
    } finally {
      lock.unlock();
    }
  }

  /// The text always has the same length, so it can be overwritten in place.
  private String text() {
    StringBuilder text = new StringBuilder();
    accounts.forEach((work, account) ->
        text.append(
                String.format(
                    Locale.ROOT, "%-15s %2d %-7s", work.label(), account.crashes, account.state))
            .append('\n'));
    return text.toString();
  }

  private void save() {
    if (isStopping) {
      return;
    }
    try (Disk.File file = disk.open(FILE)) {
      file.write(0, ByteBuffer.wrap(text().getBytes(UTF_8)));
    } catch (IOException _) {
      // A full or failing disk has its own alarm, and must not stop the jobs.
    }
  }
}
