package dev.evenkeel.tools.cli.shell;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Detects whether a standard stream is connected to a terminal.
final class Terminal {
  /// The file descriptors of standard output and standard error.
  static final int OUT = 1;

  static final int ERR = 2;

  private static final Path STREAMS = Path.of("/proc/self/fd");

  private Terminal() {}

  /// Whether the stream is a terminal. Checks `/proc` if possible, because Java reports only
  /// whether both input and output are terminals.
  static boolean isTerminal(int stream) {
    try {
      String file = Files.readSymbolicLink(STREAMS.resolve(Integer.toString(stream))).toString();
      return file.startsWith("/dev/pts/")
          || file.startsWith("/dev/tty")
          || file.equals("/dev/console");
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }
  }
}
