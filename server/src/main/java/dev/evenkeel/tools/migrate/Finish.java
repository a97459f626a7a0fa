package dev.evenkeel.tools.migrate;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// Ends the reverse direction while the application keeps using its table.
///
/// @param migration has the tables in either order
public record Finish(Migration migration) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  public void run(Path stateDirectory) throws IOException, InterruptedException {
    StateDirectory.requireExisting(stateDirectory);
    try (StateDirectory directory = new StateDirectory(stateDirectory)) {
      directory.pauseFollower(TIMEOUT);
      MigrationState state = Objects.requireNonNull(directory.read());
      if (state.phase == MigrationState.Phase.COMPLETE) {
        migration.reporter().print("the migration has already ended with its cutover");
        return;
      }
      if (!state.isReverse()) {
        throw new MigrationException(
            "the migration has not been cut over; run 'evenkeel migrate cutover' first");
      }
      boolean isReversed = hasId(migration.source(), state.binding.sourceId());
      RemoteTable live = isReversed ? migration.source() : migration.target();
      RemoteTable old = isReversed ? migration.target() : migration.source();
      if (!hasId(live, state.binding.sourceId())) {
        throw new MigrationException(
            "the migration in " + directory + " was not cut over to either table");
      }
      state.phase = MigrationState.Phase.FINISHED;
      directory.write(state);
      directory.spool(0);
      for (RemoteTable table : List.of(old, live)) {
        if (table.exists() && table.mark().equals(directory.id())) {
          table.unmark();
        }
      }
      migration.reporter().print("finished: keep using " + live);
      migration.reporter().print(old + " no longer receives changes, and may lack the last ones");
      if (state.binding.streamView().isEmpty()) {
        migration.reporter().print("the migration no longer needs the streams that it enabled");
      }
    }
  }

  private static boolean hasId(RemoteTable table, String id)
      throws IOException, InterruptedException {
    return table.exists() && table.describe().id().equals(id);
  }
}
