package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel unblock`: removes the records that keep a node from starting.
@Command(
    name = "unblock",
    description = "Check and lift what blocks a stopped node.",
    footer = {
      "",
      "Run it when a node's error message says so, with the same settings as 'start'.",
      "Without --yes, it shows what would happen and changes nothing."
    })
public final class UnblockCommand implements Callable<Integer> {
  private final Launcher launcher;
  private final CommandContext context;

  @Option(names = "--yes", description = "Lift the blocks, and accept the effects.")
  private boolean isConfirmed;

  @Mixin private StoppedOption stopped = new StoppedOption();
  @Mixin private SettingOptions options = new SettingOptions(SettingTopic.allKeys());

  public UnblockCommand(Launcher launcher, CommandContext context) {
    this.launcher = launcher;
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {
    List<String> effects;
    try {
      effects = launcher.unblock(options.read(context), stopped.nodes, isConfirmed);
    } catch (IOException e) {
      throw CommandException.failure("cannot unblock: " + RecoverCommand.reason(e));
    }
    effects.forEach(context.out()::println);
    if (effects.isEmpty()) {
      context.out().println("Nothing blocks this node.");
    } else {
      context
          .out()
          .println(
              isConfirmed
                  ? "The node is unblocked. Unblock any others before you start it."
                  : "Nothing was changed. To go ahead, repeat the command with --yes.");
    }
    return ExitCodes.OK;
  }
}
