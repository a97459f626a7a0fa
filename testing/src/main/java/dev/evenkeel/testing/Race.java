package dev.evenkeel.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/// A race for [Evenkeel#race], such as `Race.of(shop::cancel, shop::ship).check(this::verify)`.
/// Immutable.
public final class Race {
  /// The tag of the action that is running on this thread, or that has started it.
  static final InheritableThreadLocal<@Nullable String> TAG = new InheritableThreadLocal<>();

  private final List<Executable> actions;
  private final Steps steps;

  private Race(List<Executable> actions, Steps steps) {
    this.actions = actions;
    this.steps = steps;
  }

  /// @param actions each runs on its own thread
  public static Race of(Executable... actions) {
    return new Race(
        List.of(actions),
        Steps.NONE.withMember("Actions", Json.strings(Stream.of(actions).map(_ -> ""))));
  }

  /// A shared pool's threads belong to no action. Returns an executor whose tasks belong to the
  /// action that submits them.
  public static Executor inheriting(Executor pool) {
    return task -> {
      @Nullable String tag = TAG.get();
      pool.execute(() -> {
        TAG.set(tag);
        try {
          task.run();
        } finally {
          TAG.remove();
        }
      });
    };
  }

  /// Verifies the outcome of each run.
  public Race check(Executable assertions) {
    return with(steps.withStep("check", assertions));
  }

  /// Prepares each run, for example by resetting a mock.
  public Race before(Executable preparation) {
    return with(steps.withStep("before", preparation));
  }

  /// Limits the runs. To reach the limit is a failure. The default is 500.
  public Race maxRuns(int runs) {
    return with(steps.withMember("MaxRuns", Integer.toString(runs)));
  }

  /// Repeats one run of a report, such as `1,2,2,1`.
  public Race only(String run) {
    return with(steps.withMember("Only", Json.quoted(run)));
  }

  /// Accepts the outcome of these runs of a report.
  public Race accept(String... runs) {
    return with(steps.withMember("Accept", Json.strings(Stream.of(runs))));
  }

  private Race with(Steps next) {
    return new Race(actions, next);
  }

  String run(AdminClient server) {
    return steps.run(server, id -> () -> runActions(server, id));
  }

  private void runActions(AdminClient server, String id) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (Executable action : actions) {
      String members = id + ",\"ActionNumber\":" + (threads.size() + 1);
      threads.add(
          Thread.ofPlatform()
              .name("race-action")
              .daemon()
              .start(() -> {
                TAG.set(server.call("action-begin", "{" + members + "}").text("tag"));
                server.call("action-end", Steps.outcome(members, Steps.attempt(action)));
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
