package dev.evenkeel.cli;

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
final class Starter {
  /// Holds the PID of the launcher script's parent, which may exit while the script is building.
  static final String VARIABLE = "EVENKEEL_STARTED_BY";

  private static final Duration PERIOD = Duration.ofMillis(300);
  private static final Set<String> SHELLS =
      Set.of("sh", "bash", "dash", "ash", "busybox", "zsh", "ksh", "mksh", "fish");

  /// Several consecutive polls must agree, because a shell may be observed between two commands.
  private static final int LOOKS = 3;

  /// This process, followed by the ancestors that are watched.
  private final List<ProcessHandle> line;

  private Starter(List<ProcessHandle> line) {
    this.line = List.copyOf(line);
  }

  /// @return the parent, or empty if it has already exited
  /// @throws Refusal if the parent is not visible to this process
  static Optional<Starter> find(Map<String, String> variables) throws Refusal {
    List<ProcessHandle> line = new ArrayList<>(List.of(ProcessHandle.current()));
    Optional<ProcessHandle> next = line.getFirst().parent();
    if (next.isEmpty()) {
      throw Refusal.because(
          "--exit-with-parent: the parent process is not visible, for example from inside a container;" + " omit the flag");
    }
    while (next.isPresent()) {
      ProcessHandle above = next.get();
      line.add(above);
      next = isShell(above) ? above.parent() : Optional.empty();
    }
    String launcher = variables.getOrDefault(VARIABLE, "");
    return launcher.isEmpty() || isAbove(launcher)
        ? Optional.of(new Starter(line))
        : Optional.empty();
  }

  private static boolean isAbove(String pid) {
    Optional<ProcessHandle> above = ProcessHandle.current().parent();
    while (above.isPresent() && !Long.toString(above.get().pid()).equals(pid)) {
      above = above.get().parent();
    }
    return above.isPresent();
  }

  private static boolean isShell(ProcessHandle process) {
    return process
        .info()
        .command()
        .map(command -> SHELLS.contains(Objects.toString(Path.of(command).getFileName())))
        .orElse(false);
  }

  private boolean seemsGone() {
    for (int i = 0; i + 1 < line.size(); i++) {
      ProcessHandle process = line.get(i);
      if (!process.parent().equals(Optional.of(line.get(i + 1)))) {
        // An orphaned shell always has one child: this process, or another shell that waits for it.
        return i == 0 || process.children().count() <= 1;
      }
    }
    return false;
  }

  /// Runs `action` on a separate thread once the parent has exited.
  void whenGone(Runnable end) {
    Thread.ofPlatform()
        .name("starter")
        .daemon()
        .start(() -> {
          try {
            for (int looks = 0; looks < LOOKS; looks = seemsGone() ? looks + 1 : 0) {
              Thread.sleep(PERIOD);
            }
            end.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
