package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/// A stopped node that takes part in the recovery of its cluster. Methods block.
public interface Survivor extends AutoCloseable {
  /// @param rows a heading, and a row for each replication group
  record Plan(String id, List<List<String>> rows, List<String> notes) {}

  /// Describes this node for the other survivors, and keeps it from starting without a confirmed
  /// plan.
  void writeReport(OutputStream file) throws IOException;

  void addReport(InputStream file) throws IOException;

  /// Changes nothing.
  Plan plan(boolean usesArchive) throws IOException;

  /// Builds the files that the node uses from its next start on.
  ///
  /// @throws CommandException if the ID is not that of the current plan
  void confirm(String id, boolean usesArchive) throws IOException, CommandException;

  @Override
  void close();
}
