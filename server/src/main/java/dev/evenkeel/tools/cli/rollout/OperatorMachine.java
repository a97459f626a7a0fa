package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.Rollout;
import dev.evenkeel.tools.rollout.RolloutException;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The real [Rollout.Machine].
///
/// @param lock null in a dry run, which neither restarts nor saves
record OperatorMachine(
    CommandContext context,
    Target target,
    SavedRollout rollout,
    StateFile file,
    StateFile.@Nullable Lock lock)
    implements Rollout.Machine {
  private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(4);

  @Override
  public void restart(Member member, String version) throws IOException, InterruptedException {
    StateFile.Lock held = Objects.requireNonNull(lock, "a restart in a dry run");
    Optional<ProcessHandle> earlier = held.runningCommand();
    if (earlier.isPresent()) {
      log("waiting for an earlier restart command (process " + earlier.get().pid() + ")");
      awaitOrKill(earlier.get());
    }
    Process command = start(rollout.command(), member, version);
    held.recordCommand(command.toHandle());
    requireSuccess(command);
  }

  /// Runs the operator's check command, whose output names what a process is missing.
  void check(String line, Member member, String version) throws IOException, InterruptedException {
    log("checking " + member + " with " + version);
    requireSuccess(start(line, member, version));
  }

  private Process start(String line, Member member, String version) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", line)
            .directory(new File(rollout.directory()))
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder
        .environment()
        .putAll(
            Map.of(
                "EVENKEEL_ROLLOUT_NODE", member.isRouter() ? "" : Integer.toString(member.node()),
                "EVENKEEL_ROLLOUT_ZONE", member.zone(),
                "EVENKEEL_ROLLOUT_HOST", member.host(),
                "EVENKEEL_ROLLOUT_URL", member.url(),
                "EVENKEEL_ROLLOUT_VERSION", version));
    Process command = builder.start();
    command.getOutputStream().close();
    return command;
  }

  private void requireSuccess(Process command) throws IOException, InterruptedException {
    if (!awaitOrKill(command.toHandle())) {
      throw new IOException(
          "did not end within " + rollout.plan().limits().timeout().toSeconds() + " s");
    }
    if (command.waitFor() != 0) {
      throw new IOException("exited with status " + command.exitValue());
    }
  }

  /// Returns whether the process ended in time.
  private boolean awaitOrKill(ProcessHandle process) throws InterruptedException {
    try {
      process.onExit().get(rollout.plan().limits().timeout().toSeconds(), TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException | ExecutionException _) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
      return false;
    }
  }

  @Override
  public String metrics(Member member) throws IOException {
    try {
      return new StatusClient(member.url(), target.trust(), target.credentials())
          .get("/metrics", METRICS_TIMEOUT);
    } catch (CommandException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void save(Progress progress) {
    try {
      file.write(rollout.with(progress));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void checkRequests() throws RolloutException {
    try {
      switch (file.request()) {
        case PAUSE -> throw RolloutException.pause("the operator paused the rollout");
        case ABORT -> throw RolloutException.rollBack("the operator aborted the rollout");
        case null -> {}
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void log(String message) {
    context.out().println(Alarm.time(System.currentTimeMillis()) + " " + message);
  }
}
