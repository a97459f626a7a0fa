package dev.evenkeel.conformance.packages;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A minimal Debian system with systemd, no Java and a private network. It runs until closed.
final class Machine implements AutoCloseable {
  /// The base file system, which is built once and never modified by a machine.
  private static final Path DEBIAN = Path.of("target/debian").toAbsolutePath();

  private static final Duration DOWNLOAD = Duration.ofMinutes(20);

  private final Tool tool;
  private final Process process;

  private Machine(Tool tool, Process process) {
    this.tool = tool;
    this.process = process;
  }

  /// Boots a machine. Skips the test if the Debian base system is missing and cannot be built.
  ///
  /// @param directory its `changes` subdirectory holds the machine's file changes, including any
  ///   files placed there before boot
  static Machine boot(Path directory, Tool tool) throws IOException, InterruptedException {
    tool.require(
        "it needs a Debian of its own",
        DOWNLOAD,
        List.of(Dist.script("debian"), DEBIAN.toString()));
    Path log = Files.createTempFile(directory, "machine", ".txt");
    Process process =
        new ProcessBuilder(Dist.script("machine"), DEBIAN.toString(), directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Machine machine = new Machine(tool, process);
    // Retry in a loop, because `systemctl --wait` fails until systemd has started.
    String wait = "until \"$0\" \"$1\" systemctl is-system-running --wait; do sleep 0.2; done";
    String pid = Long.toString(process.pid());
    tool.run(Dist.TIMEOUT, List.of("sh", "-c", wait, Dist.script("enter"), pid)).orFail();
    return machine;
  }

  /// Runs a command on the machine.
  Tool.Outcome run(String... command) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>();
    all.addAll(List.of(Dist.script("enter"), Long.toString(process.pid())));
    all.addAll(List.of(command));
    return tool.run(Dist.TIMEOUT, all);
  }

  /// Runs a test class as a program on the host, but inside the machine's network namespace.
  Tool.Outcome runInNetwork(Class<?> program, String... arguments)
      throws IOException, InterruptedException {
    String first = Long.toString(process.children().findFirst().orElseThrow().pid());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // Surefire hides the real class path behind a single jar and exposes it in this property.
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> all = new ArrayList<>();
    all.addAll(List.of("nsenter", "--target", first, "--net"));
    all.addAll(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, program.getName()));
    all.addAll(List.of(arguments));
    return tool.run(Dist.TIMEOUT, all);
  }

  /// Simulates a power cut. Killing the init process kills all the others.
  @Override
  public void close() {
    process.children().forEach(ProcessHandle::destroyForcibly);
    process.onExit().orTimeout(Dist.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
