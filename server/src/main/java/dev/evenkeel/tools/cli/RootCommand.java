package dev.evenkeel.tools.cli;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.config.Suggestions;
import dev.evenkeel.tools.bench.BenchCommand;
import dev.evenkeel.tools.cli.admin.AlarmsCommand;
import dev.evenkeel.tools.cli.admin.ArchiveCommand;
import dev.evenkeel.tools.cli.admin.AvailabilityCommand;
import dev.evenkeel.tools.cli.admin.CanaryCommand;
import dev.evenkeel.tools.cli.admin.CsmAgentCommand;
import dev.evenkeel.tools.cli.admin.DecommissionCommand;
import dev.evenkeel.tools.cli.admin.DrainCommand;
import dev.evenkeel.tools.cli.admin.ForgetRoutesCommand;
import dev.evenkeel.tools.cli.admin.HealthCommand;
import dev.evenkeel.tools.cli.admin.HotCommand;
import dev.evenkeel.tools.cli.admin.ImportErrorsCommand;
import dev.evenkeel.tools.cli.admin.JobsCommand;
import dev.evenkeel.tools.cli.admin.MoveCommand;
import dev.evenkeel.tools.cli.admin.NodesCommand;
import dev.evenkeel.tools.cli.admin.PartitionsCommand;
import dev.evenkeel.tools.cli.admin.PolicyCommand;
import dev.evenkeel.tools.cli.admin.SafeToStopCommand;
import dev.evenkeel.tools.cli.admin.ScrubCommand;
import dev.evenkeel.tools.cli.admin.SplitCommand;
import dev.evenkeel.tools.cli.admin.StatusCommand;
import dev.evenkeel.tools.cli.admin.TransferCommand;
import dev.evenkeel.tools.cli.admin.TtlCommand;
import dev.evenkeel.tools.cli.admin.UpgradeCommand;
import dev.evenkeel.tools.cli.gameday.GameDayCommand;
import dev.evenkeel.tools.cli.init.InitCommand;
import dev.evenkeel.tools.cli.item.CreateCommand;
import dev.evenkeel.tools.cli.item.DeleteCommand;
import dev.evenkeel.tools.cli.item.DropCommand;
import dev.evenkeel.tools.cli.item.ExportCommand;
import dev.evenkeel.tools.cli.item.GetCommand;
import dev.evenkeel.tools.cli.item.ImportCommand;
import dev.evenkeel.tools.cli.item.PutCommand;
import dev.evenkeel.tools.cli.item.QueryCommand;
import dev.evenkeel.tools.cli.item.ScanCommand;
import dev.evenkeel.tools.cli.item.SqlCommand;
import dev.evenkeel.tools.cli.item.TablesCommand;
import dev.evenkeel.tools.cli.replica.IsolateCommand;
import dev.evenkeel.tools.cli.replica.LinkCommand;
import dev.evenkeel.tools.cli.replica.PeersCommand;
import dev.evenkeel.tools.cli.replica.ReplicasCommand;
import dev.evenkeel.tools.cli.rollout.RolloutCommand;
import dev.evenkeel.tools.cli.server.KeysCommand;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.server.RestoreCommand;
import dev.evenkeel.tools.cli.server.StartCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.Version;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/// The root `evenkeel` command. Dispatches to a subcommand and converts its outcome to an exit
/// status.
@Command(
    name = "evenkeel",
    description = "A replicated, DynamoDB-compatible database.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class)
public final class RootCommand implements Runnable {
  /// The replacement character that Java substitutes for input it cannot decode.
  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  @Spec private @Nullable CommandSpec spec;

  private RootCommand() {}

  /// Runs the command given by `args`.
  ///
  /// @return the exit status
  public static int run(String[] args, Launcher launcher, CommandContext context) {
    if (String.join("", args).indexOf(REPLACEMENT_CHARACTER) >= 0) {
      // Otherwise the replacement characters would be stored as data.
      context
          .err()
          .println(
              "evenkeel: the command line contains characters that are invalid in the current locale;"
                  + " run 'export LC_ALL=C.UTF-8' and retry");
      return ExitCodes.USAGE;
    }
    Map<String, Supplier<Object>> commands = commands(launcher, context);
    Supplier<Object> named = args.length == 0 ? null : commands.get(args[0]);
    CommandLine line =
        named == null
            ? all(commands)
            : new CommandLine(new RootCommand()).addSubcommand(named.get());
    line.setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Path.class, RootCommand::path)
        .setOut(writer(context.out()))
        .setErr(writer(context.err()))
        .setParameterExceptionHandler((failure, given) -> onUsageError(failure))
        .setExecutionExceptionHandler((failure, at, given) -> onFailure(failure, at));
    return line.execute(args);
  }

  /// Returns the subcommands as lazy suppliers, because picocli's reflection on each class is slow.
  private static Map<String, Supplier<Object>> commands(Launcher launcher, CommandContext context) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("start", () -> new StartCommand(launcher, context));
    commands.put("init", () -> InitCommand.line(launcher, context));
    commands.put("policy", () -> PolicyCommand.line(context));
    commands.put("tables", () -> new TablesCommand(context));
    commands.put("create", () -> new CreateCommand(context));
    commands.put("drop", () -> new DropCommand(context));
    commands.put("put", () -> new PutCommand(context));
    commands.put("get", () -> new GetCommand(context));
    commands.put("delete", () -> new DeleteCommand(context));
    commands.put("query", () -> new QueryCommand(context));
    commands.put("scan", () -> new ScanCommand(context));
    commands.put("sql", () -> new SqlCommand(context));
    commands.put("import", () -> new ImportCommand(context));
    commands.put("export", () -> new ExportCommand(context));
    commands.put("partitions", () -> new PartitionsCommand(context));
    commands.put("hot", () -> new HotCommand(context));
    commands.put("split", () -> new SplitCommand(context));
    commands.put("nodes", () -> new NodesCommand(context));
    commands.put("jobs", () -> new JobsCommand(context));
    commands.put("import-errors", () -> new ImportErrorsCommand(context));
    commands.put("move", () -> new MoveCommand(context));
    commands.put("transfer", () -> new TransferCommand(context));
    commands.put("forget-routes", () -> new ForgetRoutesCommand(context));
    commands.put("restore", () -> RestoreCommand.line(launcher, context));
    commands.put("safe-to-stop", () -> new SafeToStopCommand(context));
    commands.put("upgrade", () -> UpgradeCommand.line(context));
    commands.put("rollout", () -> RolloutCommand.line(context));
    commands.put("gameday", () -> new GameDayCommand(context));
    commands.put("archive", () -> ArchiveCommand.line(context));
    commands.put("scrub", () -> ScrubCommand.line(context));
    commands.put("peers", () -> PeersCommand.line(context));
    commands.put("replicas", () -> ReplicasCommand.line(context));
    commands.put("link", () -> new LinkCommand(context));
    commands.put("isolate", () -> new IsolateCommand(context));
    commands.put("drain", () -> new DrainCommand(context));
    commands.put("decommission", () -> new DecommissionCommand(context));
    commands.put("keys", () -> KeysCommand.line(launcher, context));
    commands.put("status", () -> new StatusCommand(context));
    commands.put("health", () -> new HealthCommand(context));
    commands.put("availability", () -> new AvailabilityCommand(context));
    commands.put("alarms", () -> AlarmsCommand.line(context));
    commands.put("canary", () -> CanaryCommand.line(context));
    commands.put("csm-agent", () -> new CsmAgentCommand(context));
    commands.put("ttl", () -> TtlCommand.line(context));
    commands.put("bench", BenchCommand::new);
    commands.put("rehearse", () -> new RehearseCommand(launcher));
    commands.put("completion", () -> new CompletionCommand(context, () -> all(commands)));
    commands.put("help", () -> new HelpCommand(context, () -> all(commands)));
    return commands;
  }

  private static CommandLine all(Map<String, Supplier<Object>> commands) {
    CommandLine line = new CommandLine(new RootCommand());
    commands.values().forEach(command -> line.addSubcommand(command.get()));
    return line;
  }

  @Override
  public void run() {
    if (spec != null) {
      spec.commandLine().usage(spec.commandLine().getOut());
    }
  }

  private static Path path(String value) {
    try {
      return new SettingValue("path", value).path();
    } catch (CommandException error) {
      throw new CommandLine.TypeConversionException(error.getMessage());
    }
  }

  private static int onUsageError(ParameterException failure) {
    CommandLine at = failure.getCommandLine();
    if (failure instanceof UnmatchedArgumentException unmatched && at.getParent() == null) {
      String typed = unmatched.getUnmatched().getFirst();
      String suggestion = Suggestions.closest(typed, at.getSubcommands().keySet());
      if (suggestion != null) {
        at.getErr()
            .println(
                "evenkeel: unknown command '" + typed + "'; did you mean '" + suggestion + "'?");
        return ExitCodes.USAGE;
      }
    }
    String help = at.getCommandSpec().qualifiedName() + " --help";
    at.getErr().println("evenkeel: " + failure.getMessage() + " (see " + help + ")");
    return ExitCodes.USAGE;
  }

  private static int onFailure(Exception failure, CommandLine at) {
    if (failure instanceof CommandException error) {
      at.getErr().println("evenkeel: " + error.getMessage());
      return error.exitCode();
    }
    at.getErr()
        .println("evenkeel: internal error; please report this bug with the stack trace below");
    failure.printStackTrace(at.getErr());
    return ExitCodes.BUG;
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }
}
