package dev.evenkeel.testing;

import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/// A fault sweep for [Evenkeel#sweep], such as `Sweep.of(shop::order).check(this::verify)`.
/// Immutable.
public final class Sweep {
  private final Executable action;
  private final Steps steps;

  private Sweep(Executable action, Steps steps) {
    this.action = action;
    this.steps = steps;
  }

  /// @param action the code whose requests get faults
  public static Sweep of(Executable action) {
    return new Sweep(action, Steps.NONE.withStep("action", action));
  }

  /// Verifies the outcome of each run. These requests get no faults.
  public Sweep check(Executable assertions) {
    return with(steps.withStep("check", assertions));
  }

  /// Prepares each run, for example by resetting a mock.
  public Sweep before(Executable preparation) {
    return with(steps.withStep("before", preparation));
  }

  /// Limits the runs. To reach the limit is a failure. The default is 500.
  public Sweep maxRuns(int runs) {
    return with(steps.withMember("MaxRuns", Integer.toString(runs)));
  }

  /// Repeats one run of a report, such as `PutItem:orders:1:error`.
  public Sweep only(String run) {
    return with(steps.withMember("Only", Json.quoted(run)));
  }

  /// Accepts the outcome of these runs of a report.
  public Sweep accept(String... runs) {
    return with(steps.withMember("Accept", Json.strings(Stream.of(runs))));
  }

  /// Adds runs with a crash, and verifies what must hold after it.
  public Sweep afterFailure(Executable assertions) {
    return with(steps.withStep("after-failure", assertions));
  }

  /// Adds runs in which the action is repeated after a crash, and must then pass the check.
  public Sweep repeat() {
    return with(steps.withStep("repeat", action));
  }

  /// Leaves out these kinds of fault.
  public Sweep skip(String... kinds) {
    return with(steps.withMember("Skip", Json.strings(Stream.of(kinds))));
  }

  private Sweep with(Steps next) {
    return new Sweep(action, next);
  }

  String run(AdminClient server) {
    return steps.run(server, _ -> () -> {});
  }
}
