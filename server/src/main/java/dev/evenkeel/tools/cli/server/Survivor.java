package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A stopped node that takes part in the recovery of its cluster. Methods block.
public interface Survivor extends AutoCloseable {
  /// @param scratch where to keep temporary files, or null to choose a place
  /// @param stopped nodes that count as stopped even if their port is open
  record Options(boolean usesArchive, @Nullable Path scratch, Set<Integer> stopped) {}

  /// @param rows a heading, and a row for each replication group
  /// @param neededBytes the approximate size of this node's new store
  record Plan(
      String id,
      List<String> summary,
      List<List<String>> rows,
      List<String> notes,
      List<Integer> lostNodes,
      List<String> rebuiltIndexes,
      List<String> disabledTriggers,
      long neededBytes,
      long freeBytes) {}

  /// Describes this node for the other survivors, and keeps it from starting without a confirmed
  /// plan.
  void writeReport(OutputStream file) throws IOException;

  void addReport(InputStream file) throws IOException;

  /// Changes nothing.
  Plan plan() throws IOException;

  /// Builds the files that the node uses from its next start on.
  ///
  /// @throws CommandException if the ID is not that of the current plan
  void confirm(String id) throws IOException, CommandException;

  @Override
  void close();
}
