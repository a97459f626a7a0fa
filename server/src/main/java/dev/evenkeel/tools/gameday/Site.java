package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A cluster into which faults can be injected.
public interface Site {
  /// Ends a fault.
  @FunctionalInterface
  interface Undo {
    /// Returns a note for the report, which may be empty.
    String undo() throws IOException, InterruptedException;
  }

  /// The build under test could not end a fault, which fails the game day.
  final class RecoveryException extends IOException {
    private static final long serialVersionUID = 1;

    RecoveryException(String message) {
      super(message);
    }
  }

  /// Names the cluster in the report.
  String description();

  /// Returns the storage nodes, which are in at least three zones.
  List<Member> members();

  /// Whether the cluster exists only for the game day, so that outages and alarms harm nobody.
  boolean isDisposable();

  /// Whether the game day must scrub and delete only its own tables.
  default boolean hasOtherTables() {
    return !isDisposable();
  }

  /// Injects any fault except an overload.
  ///
  /// @param hold how long the fault will last
  /// @throws IOException if that failed; whatever was injected has then been undone
  Undo inject(Fault fault, Duration hold) throws IOException, InterruptedException;

  /// Describes a process that has ended although no fault has stopped it, if that can be known.
  default Optional<String> unexpectedExit() {
    return Optional.empty();
  }
}
