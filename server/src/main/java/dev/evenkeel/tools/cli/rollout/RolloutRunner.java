package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.Rollout;
import dev.evenkeel.tools.rollout.RolloutException;
import dev.evenkeel.tools.rollout.RolloutPlan;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/// Base class for the commands that run a rollout.
abstract class RolloutRunner extends ClientCommand {
  /// A health verdict can take four seconds.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(6);

  @Mixin private StateOption state = new StateOption();

  RolloutRunner(CommandContext context) {
    super(context);
  }

  abstract int run(Target target, StateFile file)
      throws ClientException, CommandException, IOException, InterruptedException;

  @Override
  protected final int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    try {
      return run(client.target(), state.file());
    } catch (IOException | UncheckedIOException e) {
      throw state.failure(e);
    }
  }

  static ClusterClient cluster(Target target, String endpoint) {
    return new ClusterClient(
        HttpTransport.like(target).withTimeout(REQUEST_TIMEOUT), List.of(endpoint));
  }

  final Rollout.Context context(
      Target target, SavedRollout rollout, StateFile file, StateFile.@Nullable Lock lock) {
    return new Rollout.Context(
        cluster(target, rollout.endpoint()).with(rollout.plan().members()),
        new Timing(RealEnvironment.CLOCK, Thread::sleep),
        new OperatorMachine(context(), target, rollout, file, lock));
  }

  static StateFile.Lock lock(StateFile file) throws IOException, CommandException {
    StateFile.@Nullable Lock lock = file.tryLock();
    if (lock == null) {
      throw CommandException.failure(
          "another process is running the rollout in " + file + "; see 'evenkeel rollout status'");
    }
    return lock;
  }

  /// Continues a saved rollout, with the endpoint on the command line if there is one.
  final Progress resume(Target target, StateFile file, StateFile.Lock lock)
      throws ClientException, CommandException, IOException, InterruptedException {
    SavedRollout saved = file.read();
    SavedRollout rollout =
        hasEndpointOption()
            ? new SavedRollout(
                target.endpoint().toString(),
                saved.command(),
                saved.directory(),
                saved.plan(),
                saved.progress())
            : saved;
    Rollout.Context context = context(target, rollout, file, lock);
    requireCluster(context.cluster(), rollout.plan());
    try {
      Progress progress = new Rollout(context, rollout.plan(), rollout.progress()).run();
      if (progress.phase().isFinal()) {
        file.clearRequest();
      }
      return progress;
    } catch (RolloutException e) {
      throw CommandException.withExitCode(
          ExitCodes.INCOMPLETE,
          "the rollback cannot continue: "
              + e.reason()
              + "; fix the cause, then run 'evenkeel rollout resume'");
    }
  }

  /// Wrong credentials or a wrong endpoint must not be taken for a broken release.
  private static void requireCluster(ClusterClient cluster, RolloutPlan plan)
      throws ClientException, CommandException, InterruptedException {
    try {
      String id = cluster.identity().id();
      if (!id.equals(plan.cluster().id())) {
        throw CommandException.failure(
            "the rollout belongs to cluster "
                + plan.cluster().id()
                + ", but the endpoint belongs to cluster "
                + id);
      }
    } catch (ClientException e) {
      if (!e.isServerFailure()) {
        throw e;
      }
    }
  }

  /// Prints the outcome of an upgrade, and returns the exit status.
  final int report(RolloutPlan plan, Progress progress) throws CommandException {
    if (progress.phase() == Progress.Phase.ROLLED_BACK) {
      throw CommandException.failure("rolled back to " + plan.from() + ": " + progress.reason());
    }
    if (progress.phase() != Progress.Phase.COMPLETE) {
      throw CommandException.withExitCode(
          ExitCodes.INCOMPLETE,
          "paused: "
              + progress.reason()
              + "; run 'evenkeel rollout resume' or 'evenkeel rollout abort'");
    }
    if (!progress.reason().isEmpty()) {
      throw CommandException.withExitCode(
          ExitCodes.INCOMPLETE, "all stages passed, but " + progress.reason());
    }
    print(
        "The rollout of "
            + plan.to()
            + " is complete. It is not finalized; see 'evenkeel upgrade status'.");
    return ExitCodes.OK;
  }
}
