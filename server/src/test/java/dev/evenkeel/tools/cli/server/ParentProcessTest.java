package dev.evenkeel.tools.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a program exits with its parent, by killing the shells above it.
@Tag("extended")
class ParentProcessTest {
  private static final long TIMEOUT_SECONDS = 60;

  /// Long enough for [ParentProcess] to poll several times.
  private static final long SURVIVAL_MILLIS = 2_000;

  private final List<ProcessHandle> started = new ArrayList<>();

  /// Prints its PID and waits until its parent exits.
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      CountDownLatch gone = new CountDownLatch(1);
      ParentProcess.find(Map.of()).orElseThrow().onExit(gone::countDown);
      System.out.println(ProcessHandle.current().pid());
      gone.await();
    }
  }

  private record Run(Process runner, ProcessHandle program) {}

  @BeforeEach
  void requireShell() {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "no /bin/sh on this machine");
  }

  @AfterEach
  void end() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  /// Runs a shell script in which `$PROGRAM` starts the test program.
  private Run run(String script) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script);
    builder
        .environment()
        .put("PROGRAM", java + " -XX:TieredStopAtLevel=1 " + Program.class.getName());
    builder.environment().put("CLASSPATH", classPath);
    Process runner = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    started.add(runner.toHandle());
    BufferedReader output = runner.inputReader();
    ProcessHandle program = ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
    started.add(program);
    return new Run(runner, program);
  }

  private static void assertExits(ProcessHandle program) throws Exception {
    assertThat(program.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isAlive()).isFalse();
  }

  @Test
  void exitsWithItsParent() throws Exception {
    Run run = run("$PROGRAM & wait");
    run.runner().destroyForcibly();
    assertExits(run.program());
  }

  @Test
  void exitsWithTheParentOfAWaitingShell() throws Exception {
    Run run = run("sh -c '$PROGRAM; :' & wait");
    run.runner().destroyForcibly();
    assertExits(run.program());
  }

  @Test
  void survivesWhileTheShellHasOtherChildren() throws Exception {
    Run run = run("sh -c '$PROGRAM & sleep 1000; :' & wait");
    ProcessHandle shell = run.program().parent().orElseThrow();
    started.add(shell);
    shell.children().forEach(started::add);
    run.runner().destroyForcibly();
    CompletableFuture<ProcessHandle> end = run.program().onExit();
    assertThatExceptionOfType(TimeoutException.class)
        .isThrownBy(() -> end.get(SURVIVAL_MILLIS, TimeUnit.MILLISECONDS));
    shell.destroyForcibly();
    assertExits(run.program());
  }

  @Test
  void parentThatAlreadyExitedIsNotFound() throws Exception {
    Process ended = new ProcessBuilder("/bin/sh", "-c", ":").start();
    ended.waitFor();
    assertThat(ParentProcess.find(Map.of(ParentProcess.VARIABLE, Long.toString(ended.pid()))))
        .isEmpty();
    String parent = Long.toString(ProcessHandle.current().parent().orElseThrow().pid());
    assertThat(ParentProcess.find(Map.of(ParentProcess.VARIABLE, parent))).isPresent();
  }
}
