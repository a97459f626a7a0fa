package dev.evenkeel.control.testing;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Interferes with the action in one run of a [Sweep]. Thread-safe.
interface Run {
  /// The state in which the action begins.
  ///
  /// @param earlier what the test has written before
  /// @param expiredTables the tables that have had expired items
  /// @param isInTrigger whether a trigger's function is running
  record Start(
      ControlledDatabase database,
      List<WriteHistory.Entry> earlier,
      List<String> expiredTables,
      BooleanSupplier isInTrigger) {}

  Step actionStep();

  /// Blocks.
  void begin(Start start);

  /// Lets a request for items proceed with some faults, now or later. Does not block.
  void admit(RecordedCall call, Consumer<List<Fault>> proceed);

  /// Called when the client's action has ended. Triggers may still send requests. Blocks.
  ///
  /// @return why the action has failed, if the client does not know that itself
  @Nullable String endAction() throws InterruptedException;

  /// Returns the step that follows a crash, or null if there was none.
  default @Nullable Step afterCrash() {
    return null;
  }

  default boolean keepsExpired(String table) {
    return false;
  }

  /// Whether a trigger delivers the batch that a function has just accepted again.
  default boolean redelivers(String function) {
    return false;
  }

  default void onInvoked(String function) {}

  /// Releases whatever waits for this run.
  default void cancel() {}
}
