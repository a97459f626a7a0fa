package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel dump`: reads the tables of stopped nodes.
@Command(
    name = "dump",
    description = "Write the tables of a stopped node to files.",
    footer = {
      "",
      "  evenkeel dump /var/lib/evenkeel/data --output rescued",
      "  evenkeel import places rescued/places.jsonl",
      "",
      "The data directories are not changed. The files hold what these nodes had received, which may exclude the cluster's latest writes. Exits with status 7 if data is known to be missing.",
    })
public final class DumpCommand implements Callable<Integer> {
  private final Launcher launcher;
  private final CommandContext context;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description =
          "Data directories of one cluster. The most recent replica of each partition is used.")
  private List<Path> directories = new ArrayList<>();

  @Option(
      names = "--output",
      required = true,
      paramLabel = "DIR",
      description = "New or empty directory for the files.")
  private Path output = Path.of("");

  public DumpCommand(Launcher launcher, CommandContext context) {
    this.launcher = launcher;
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {
    return launcher.dump(directories, output, context.out()::println)
        ? ExitCodes.OK
        : ExitCodes.INCOMPLETE;
  }
}
