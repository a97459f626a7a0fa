package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The environment variables and standard streams available to a command.
///
/// @param variables the environment variables
/// @param in standard input
/// @param out standard output, for results
/// @param err standard error, for errors and progress
/// @param isOutTerminal whether `out` is a terminal
/// @param isErrTerminal whether `err` is a terminal
public record CommandContext(
    Map<String, String> variables,
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean isOutTerminal,
    boolean isErrTerminal) {
  /// Creates a non-interactive context with empty standard input.
  public CommandContext(Map<String, String> variables, PrintStream out, PrintStream err) {
    this(variables, InputStream.nullInputStream(), out, err, false, false);
  }

  /// Asks the user a question, and returns whether the reply is yes. Returns false without a
  /// terminal.
  public boolean confirm(String question) throws IOException {
    if (!isErrTerminal) {
      return false;
    }
    err.print(question + " [y/N] ");
    err.flush();
    String reply = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
    return reply != null && reply.strip().matches("(?i)y|yes");
  }

  /// Returns only if the user confirms the deletion of the described items.
  public void confirmDeletion(String items) throws CommandException {
    if (!isErrTerminal) {
      throw CommandException.usage("this permanently deletes " + items + "; pass --yes to confirm");
    }
    try {
      if (!confirm("Permanently delete " + items + "?")) {
        throw CommandException.failure("cancelled; no items were deleted");
      }
    } catch (IOException e) {
      throw CommandException.failure("cannot read standard input: " + e.getMessage());
    }
  }

  /// Returns the context of the current process.
  public static CommandContext ofProcess() {
    return new CommandContext(
        System.getenv(),
        System.in,
        System.out,
        System.err,
        Terminal.isTerminal(Terminal.OUT),
        Terminal.isTerminal(Terminal.ERR));
  }
}
