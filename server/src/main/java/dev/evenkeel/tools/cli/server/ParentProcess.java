package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Detects when the process that started this one has exited.
///
/// Test runners start programs through a shell. If the runner is killed, the shell survives because
/// it is waiting for the program. So the shell's parent is watched too, unless the shell has other
/// children.
///
/// An exit is detected when the process's child gets a new parent. Checking the process itself
/// would not work, because a zombie appears to be alive until it is reaped.
public final class ParentProcess {
  /// Holds the PID of the launcher script's parent, which may exit while the script is building.
  public static final String VARIABLE = "EVENKEEL_STARTED_BY";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
  private static final Set<String> SHELLS =
      Set.of("sh", "bash", "dash", "ash", "busybox", "zsh", "ksh", "mksh", "fish");

  /// Several consecutive polls must agree, because a shell may be observed between two commands.
  private static final int POLLS_REQUIRED = 3;

  /// This process, followed by the ancestors that are watched.
  private final List<ProcessHandle> ancestry;

  private ParentProcess(List<ProcessHandle> ancestry) {
    this.ancestry = List.copyOf(ancestry);
  }

  /// @return the parent, or empty if it has already exited
  /// @throws CommandException if the parent is not visible to this process
  static Optional<ParentProcess> find(Map<String, String> variables) throws CommandException {
    List<ProcessHandle> ancestry = new ArrayList<>(List.of(ProcessHandle.current()));
    Optional<ProcessHandle> next = ancestry.getFirst().parent();
    if (next.isEmpty()) {
      throw CommandException.failure(
          "--exit-with-parent: the parent process is not visible, for example from inside a container;"
              + " omit the flag");
    }
    while (next.isPresent()) {
      ProcessHandle ancestor = next.get();
      ancestry.add(ancestor);
      next = isShell(ancestor) ? ancestor.parent() : Optional.empty();
    }
    String launcher = variables.getOrDefault(VARIABLE, "");
    return launcher.isEmpty() || isAncestor(launcher)
        ? Optional.of(new ParentProcess(ancestry))
        : Optional.empty();
  }

  private static boolean isAncestor(String pid) {
    Optional<ProcessHandle> ancestor = ProcessHandle.current().parent();
    while (ancestor.isPresent() && !Long.toString(ancestor.get().pid()).equals(pid)) {
      ancestor = ancestor.get().parent();
    }
    return ancestor.isPresent();
  }

  private static boolean isShell(ProcessHandle process) {
    return process
        .info()
        .command()
        .map(command -> SHELLS.contains(Objects.toString(Path.of(command).getFileName())))
        .orElse(false);
  }

  private boolean appearsExited() {
    for (int i = 0; i + 1 < ancestry.size(); i++) {
      ProcessHandle process = ancestry.get(i);
      if (!process.parent().equals(Optional.of(ancestry.get(i + 1)))) {
        // An orphaned shell always has one child: this process, or another shell that waits for it.
        return i == 0 || process.children().count() <= 1;
      }
    }
    return false;
  }

  /// Runs `action` on a separate thread once the parent has exited.
  void onExit(Runnable action) {
    Thread.ofPlatform()
        .name("starter")
        .daemon()
        .start(() -> {
          try {
            for (int polls = 0; polls < POLLS_REQUIRED; polls = appearsExited() ? polls + 1 : 0) {
              Thread.sleep(POLL_INTERVAL);
            }
            action.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
