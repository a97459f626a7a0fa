package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.tools.migrate.Migration;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that selects a migration's state directory.
final class StateOption {
  @Option(
      names = "--state",
      paramLabel = "DIR",
      description = "Directory for progress and spooled changes (default: ./TABLE.migration).")
  private @Nullable Path directory;

  Path directory(Migration migration) {
    return directory != null ? directory : Path.of(migration.source().name() + ".migration");
  }
}
