package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.RolloutPlan;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The subcommands that act on a rollout that has been started.
final class ControlCommands {
  private ControlCommands() {}

  private static SavedRollout unfinished(StateFile file) throws CommandException {
    SavedRollout rollout = file.read();
    Progress.Phase phase = rollout.progress().phase();
    if (phase.isFinal()) {
      throw CommandException.failure(
          "the rollout of " + rollout.plan().to() + " has ended: it is " + phase);
    }
    return rollout;
  }

  @Command(name = "status", description = "Show the state of the rollout.")
  static final class Status implements Callable<Integer> {
    @Mixin private StateOption state = new StateOption();
    private final CommandContext context;

    Status(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
      SavedRollout rollout = state.file().read();
      RolloutPlan plan = rollout.plan();
      Progress progress = rollout.progress();
      PrintStream out = context.out();
      out.println(
          "The rollout from "
              + plan.from()
              + " to "
              + plan.to()
              + " is "
              + progress.phase()
              + (progress.reason().isEmpty() ? "." : ": " + progress.reason() + "."));
      try (StateFile.@Nullable Lock lock =
          progress.phase().isFinal() ? null : state.file().tryLock()) {
        if (lock != null) {
          out.println(
              "No process is running it. Run 'evenkeel rollout resume' or 'evenkeel rollout abort'.");
        }
      } catch (IOException e) {
        throw state.failure(e);
      }
      out.println();
      table(plan, progress).lines().forEach(out::println);
      return ExitCodes.OK;
    }

    private static TextTable table(RolloutPlan plan, Progress progress) {
      TextTable table = new TextTable(Integer.MAX_VALUE);
      table.add(List.of("STAGE", "PROCESS", "ZONE", "VERSION"));
      for (int stage = 0; stage < plan.stages().size(); stage++) {
        for (Member member : plan.stages().get(stage)) {
          String version =
              progress.isUpgraded(member)
                  ? plan.to()
                  : progress.changed().contains(member) ? "restarting" : plan.from();
          table.add(
              List.of(Integer.toString(stage + 1), member.toString(), member.zone(), version));
        }
      }
      return table;
    }
  }

  @Command(name = "pause", description = "Stop the rollout once the current restart is complete.")
  static final class Pause implements Callable<Integer> {
    @Mixin private StateOption state = new StateOption();
    private final CommandContext context;

    Pause(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
      if (unfinished(state.file()).progress().phase() == Progress.Phase.ROLLING_BACK) {
        throw CommandException.failure("the rollout is rolling back, which cannot be paused");
      }
      try {
        state.file().request(StateFile.Request.PAUSE);
      } catch (IOException e) {
        throw state.failure(e);
      }
      context
          .out()
          .println(
              "The rollout restarts no further process until you run 'evenkeel rollout resume'.");
      return ExitCodes.OK;
    }
  }

  @Command(name = "resume", description = "Continue a rollout that was paused or interrupted.")
  static final class Resume extends RolloutRunner {
    Resume(CommandContext context) {
      super(context);
    }

    @Override
    int run(Target target, StateFile file)
        throws ClientException, CommandException, IOException, InterruptedException {
      RolloutPlan plan = unfinished(file).plan();
      try (StateFile.Lock lock = lock(file)) {
        if (file.request() == StateFile.Request.PAUSE) {
          file.clearRequest();
        }
        return report(plan, resume(target, file, lock));
      }
    }
  }

  @Command(name = "abort", description = "Roll back all upgraded processes.")
  static final class Abort extends RolloutRunner {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    Abort(CommandContext context) {
      super(context);
    }

    /// A running rollout performs the rollback itself. This command continues it if that process
    /// ends first.
    @Override
    int run(Target target, StateFile file)
        throws ClientException, CommandException, IOException, InterruptedException {
      RolloutPlan plan = unfinished(file).plan();
      file.request(StateFile.Request.ABORT);
      StateFile.@Nullable Lock acquired = file.tryLock();
      if (acquired == null) {
        print("Waiting for the running rollout to roll back.");
      }
      while (acquired == null) {
        Thread.sleep(POLL_INTERVAL);
        acquired = file.tryLock();
      }
      try (StateFile.Lock lock = acquired) {
        if (resume(target, file, lock).phase() != Progress.Phase.ROLLED_BACK) {
          throw CommandException.failure(
              "the rollout was not rolled back; see 'evenkeel rollout status'");
        }
      }
      print("All processes run " + plan.from() + " again.");
      return ExitCodes.OK;
    }
  }
}
