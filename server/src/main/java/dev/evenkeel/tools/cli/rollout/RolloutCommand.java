package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.NodeUrls;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.rollout.Preflight;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.RolloutPlan;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel rollout`: plans and starts a rollout.
@Command(
    name = "rollout",
    description = "Deploy a version in stages, and roll it back automatically if it is worse.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "",
      "Both commands receive EVENKEEL_ROLLOUT_NODE, _ZONE, _HOST, _URL and _VERSION in their environment. They must use that version for that process, and must be safe to repeat.",
      "",
      "The exit status is 0 if the rollout is complete, 1 if it was rolled back or could not begin, and 7 if it is paused."
    })
public final class RolloutCommand extends RolloutRunner {
  @Option(
      names = "--from",
      paramLabel = "VERSION",
      description = "The version that runs now, for a rollback.")
  private String from = "";

  @Option(names = "--to", paramLabel = "VERSION", description = "The version to deploy.")
  private String to = "";

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description = "Shell command that runs 'evenkeel start --check' beside one process.")
  private String check = "";

  @Option(
      names = "--restart",
      paramLabel = "COMMAND",
      description = "Shell command that restarts one process.")
  private String command = "";

  @Option(
      names = "--bake",
      paramLabel = "DURATION",
      description = "Time to watch the cluster after each stage (default: 10m).")
  private String bake = "10m";

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time to wait for each step (default: 10m).")
  private String timeout = "10m";

  @Option(
      names = "--max-slowdown",
      paramLabel = "FACTOR",
      description = "Roll back if latency rises by more than this factor (default: 3).")
  private double slowdownMax = 3;

  @Option(
      names = "--ignore",
      paramLabel = "NAME",
      split = ",",
      description =
          "Do not compare these client errors, such as ConditionalCheckFailedException, or the success-rate.")
  private List<String> ignored = new ArrayList<>();

  @Option(
      names = "--router",
      paramLabel = "URL",
      split = ",",
      description = "Client URLs of routers to upgrade after the storage nodes.")
  private List<String> routers = new ArrayList<>();

  @Mixin private NodeUrls nodeUrls = new NodeUrls();

  @Option(
      names = "--dry-run",
      description = "Show the stages and run the checks, but change nothing.")
  private boolean isDryRun;

  private RolloutCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new RolloutCommand(context))
        .addSubcommand(new ControlCommands.Status(context))
        .addSubcommand(new ControlCommands.Pause(context))
        .addSubcommand(new ControlCommands.Resume(context))
        .addSubcommand(new ControlCommands.Abort(context));
  }

  @Override
  int run(Target target, StateFile file)
      throws ClientException, CommandException, IOException, InterruptedException {
    if (from.isBlank() || to.isBlank() || check.isBlank() || command.isBlank()) {
      throw CommandException.usage(
          "pass --from, --to, --check and --restart (see evenkeel rollout --help)");
    }
    if (from.equals(to)) {
      throw CommandException.usage("--from and --to are both '" + to + "'");
    }
    RolloutPlan.Limits limits = limits();
    try (StateFile.@Nullable Lock lock = isDryRun ? null : lock(file)) {
      if (file.exists() && !file.read().progress().phase().isFinal()) {
        throw CommandException.failure(
            "the rollout in "
                + file
                + " has not ended; run 'evenkeel rollout resume' or 'evenkeel rollout abort'");
      }
      RolloutPlan plan = plan(target, limits);
      SavedRollout rollout =
          new SavedRollout(
              target.endpoint().toString(),
              command,
              Path.of("").toAbsolutePath().toString(),
              plan,
              Progress.START);
      print("Rollout from " + from + " to " + to + " in cluster " + plan.cluster().id() + ":");
      IntStream.range(0, plan.stages().size()).forEach(stage -> print("  " + plan.describe(stage)));
      OperatorMachine machine = new OperatorMachine(context(), target, rollout, file, null);
      List<String> obstacles =
          new Preflight(
                  context(target, rollout, file, null),
                  plan,
                  (member, version) -> machine.check(check, member, version))
              .obstacles();
      if (!obstacles.isEmpty()) {
        throw CommandException.failure(
            "the rollout cannot begin:\n  " + String.join("\n  ", obstacles));
      }
      if (lock == null) {
        print("All checks passed. Nothing was changed.");
        return ExitCodes.OK;
      }
      file.clearRequest();
      file.write(rollout);
      return report(plan, resume(target, file, lock));
    }
  }

  private RolloutPlan.Limits limits() throws CommandException {
    Duration bakeTime = new SettingValue("--bake", bake).duration();
    Duration stepTime = new SettingValue("--timeout", timeout).duration();
    if (bakeTime.isZero() || stepTime.isZero()) {
      throw CommandException.usage("--bake and --timeout must be at least 1s");
    }
    if (!(slowdownMax > 1 && slowdownMax <= 1_000)) {
      throw CommandException.usage("--max-slowdown: must be above 1 and at most 1000");
    }
    for (String name : ignored) {
      if (!name.matches("[A-Z][A-Za-z]+|" + RolloutPlan.Limits.SUCCESS_RATE)) {
        throw CommandException.usage(
            "--ignore: '" + name + "' is neither the name of an error nor success-rate");
      }
    }
    return new RolloutPlan.Limits(bakeTime, stepTime, slowdownMax, ignored);
  }

  private RolloutPlan plan(Target target, RolloutPlan.Limits limits)
      throws ClientException, CommandException, InterruptedException {
    Set<Member> named = new LinkedHashSet<>();
    for (String url : routers) {
      named.add(Member.router(new SettingValue("--router", url).endpoint()));
    }
    ClusterClient cluster = cluster(target, target.endpoint().toString());
    ClusterClient.Identity identity = cluster.identity();
    return new RolloutPlan(
        UUID.randomUUID().toString().substring(0, 8),
        identity,
        from,
        to,
        limits,
        RolloutPlan.stages(nodeUrls.nodes(cluster), List.copyOf(named)));
  }
}
