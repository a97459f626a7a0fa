package dev.evenkeel.tools.cli;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.tools.bench.BenchCommand;
import dev.evenkeel.tools.cli.admin.AdviceCommand;
import dev.evenkeel.tools.cli.admin.AlarmsCommand;
import dev.evenkeel.tools.cli.admin.ArchiveCommand;
import dev.evenkeel.tools.cli.admin.AvailabilityCommand;
import dev.evenkeel.tools.cli.admin.BackupCommand;
import dev.evenkeel.tools.cli.admin.CanaryCommand;
import dev.evenkeel.tools.cli.admin.ClockCommand;
import dev.evenkeel.tools.cli.admin.CloseShardsCommand;
import dev.evenkeel.tools.cli.admin.ConfigCommand;
import dev.evenkeel.tools.cli.admin.CsmAgentCommand;
import dev.evenkeel.tools.cli.admin.DecommissionCommand;
import dev.evenkeel.tools.cli.admin.DrainCommand;
import dev.evenkeel.tools.cli.admin.FaultCommand;
import dev.evenkeel.tools.cli.admin.ForgetRoutesCommand;
import dev.evenkeel.tools.cli.admin.HealthCommand;
import dev.evenkeel.tools.cli.admin.HotCommand;
import dev.evenkeel.tools.cli.admin.ImportErrorsCommand;
import dev.evenkeel.tools.cli.admin.JobsCommand;
import dev.evenkeel.tools.cli.admin.LogLevelCommand;
import dev.evenkeel.tools.cli.admin.MoveCommand;
import dev.evenkeel.tools.cli.admin.NodesCommand;
import dev.evenkeel.tools.cli.admin.PartitionsCommand;
import dev.evenkeel.tools.cli.admin.PolicyCommand;
import dev.evenkeel.tools.cli.admin.RequestsCommand;
import dev.evenkeel.tools.cli.admin.ResetCommand;
import dev.evenkeel.tools.cli.admin.SafeToStopCommand;
import dev.evenkeel.tools.cli.admin.SaveCommand;
import dev.evenkeel.tools.cli.admin.ScrubCommand;
import dev.evenkeel.tools.cli.admin.SlowCommand;
import dev.evenkeel.tools.cli.admin.SplitCommand;
import dev.evenkeel.tools.cli.admin.StatusCommand;
import dev.evenkeel.tools.cli.admin.SweepCommand;
import dev.evenkeel.tools.cli.admin.TransferCommand;
import dev.evenkeel.tools.cli.admin.TriggerCommand;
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
import dev.evenkeel.tools.cli.item.SearchCommand;
import dev.evenkeel.tools.cli.item.SqlCommand;
import dev.evenkeel.tools.cli.item.StreamCommand;
import dev.evenkeel.tools.cli.item.TablesCommand;
import dev.evenkeel.tools.cli.item.TruncateCommand;
import dev.evenkeel.tools.cli.item.TtlCommand;
import dev.evenkeel.tools.cli.item.UpdateCommand;
import dev.evenkeel.tools.cli.migrate.MigrateCommand;
import dev.evenkeel.tools.cli.replica.IsolateCommand;
import dev.evenkeel.tools.cli.replica.LinkCommand;
import dev.evenkeel.tools.cli.replica.PeersCommand;
import dev.evenkeel.tools.cli.replica.ReplicasCommand;
import dev.evenkeel.tools.cli.rollout.RolloutCommand;
import dev.evenkeel.tools.cli.server.DumpCommand;
import dev.evenkeel.tools.cli.server.EncryptionCommand;
import dev.evenkeel.tools.cli.server.ForkCommand;
import dev.evenkeel.tools.cli.server.KeysCommand;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.server.LocalFlags;
import dev.evenkeel.tools.cli.server.RecoverCommand;
import dev.evenkeel.tools.cli.server.RestoreCommand;
import dev.evenkeel.tools.cli.server.StartCommand;
import dev.evenkeel.tools.cli.server.UnblockCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.Version;
import dev.evenkeel.tools.cli.support.SupportBundleCommand;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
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
    commandListHeading = "",
    versionProvider = Version.class)
public final class RootCommand implements Runnable {
  /// The replacement character that Java substitutes for input it cannot decode.
  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  /// The commands whose arguments can be keys, values or free text, which must stay as typed. All
  /// others replace `@FILE` with the arguments in that file.
  private static final Set<String> WITH_LITERAL_ARGUMENTS =
      Set.of(
          "create", "put", "get", "delete", "query", "scan", "search", "sql", "import", "export",
          "split", "alarms", "policy", "update", "ttl");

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
    String name = args.length == 0 ? "" : args[0];
    // A file that names the command must hold all arguments that start with @.
    boolean hasArgumentFiles =
        name.startsWith("@")
            ? Arrays.stream(args).skip(1).noneMatch(arg -> arg.startsWith("@"))
            : !WITH_LITERAL_ARGUMENTS.contains(name);
    for (String arg : args) {
      if (hasArgumentFiles && arg.matches("@.+") && Files.isDirectory(Path.of(arg.substring(1)))) {
        context.err().println("evenkeel: the argument file '" + arg + "' is a directory");
        return ExitCodes.USAGE;
      }
    }
    CommandLine line = commands(launcher, context).select(name);
    line.setCaseInsensitiveEnumValuesAllowed(true)
        .setExpandAtFiles(hasArgumentFiles)
        .registerConverter(Path.class, RootCommand::path)
        .setOut(writer(context.out()))
        .setErr(writer(context.err()))
        .setParameterExceptionHandler((failure, given) -> onUsageError(failure))
        .setExecutionExceptionHandler((failure, at, given) -> onFailure(failure, at));
    return line.execute(name.equals("start") ? LocalFlags.translate(args) : args);
  }

  static Subcommands commands(Launcher launcher, CommandContext context) {
    Subcommands commands = new Subcommands(RootCommand::new);
    commands.add("start", () -> StartCommand.of(launcher, context));
    commands.add("init", () -> InitCommand.line(launcher, context));
    commands.add("restore", () -> RestoreCommand.line(launcher, context));
    commands.add("recover", () -> new RecoverCommand(launcher, context));
    commands.add("fork", () -> new ForkCommand(context));
    commands.add("unblock", () -> new UnblockCommand(launcher, context));
    commands.add("rehearse", () -> new RehearseCommand(launcher));
    commands.add("tables", () -> new TablesCommand(context));
    commands.add("create", () -> new CreateCommand(context));
    commands.add("drop", () -> new DropCommand(context));
    commands.add("truncate", () -> new TruncateCommand(context));
    commands.add("put", () -> new PutCommand(context));
    commands.add("get", () -> new GetCommand(context));
    commands.add("update", () -> new UpdateCommand(context));
    commands.add("delete", () -> new DeleteCommand(context));
    commands.add("query", () -> new QueryCommand(context));
    commands.add("scan", () -> new ScanCommand(context));
    commands.add("search", () -> new SearchCommand(context));
    commands.add("sql", () -> new SqlCommand(context));
    commands.add("stream", () -> new StreamCommand(context));
    commands.add("import", () -> new ImportCommand(context));
    commands.add("export", () -> new ExportCommand(context));
    commands.add("migrate", () -> MigrateCommand.line(context));
    commands.add("dump", () -> new DumpCommand(launcher, context));
    commands.add("import-errors", () -> new ImportErrorsCommand(context));
    commands.add("trigger", () -> TriggerCommand.line(context));
    addOperations(commands, context);
    commands.add("keys", () -> KeysCommand.line(launcher, context));
    commands.add("encryption", () -> EncryptionCommand.line(launcher, context));
    commands.add("policy", () -> PolicyCommand.line(context));
    commands.add("peers", () -> PeersCommand.line(context));
    commands.add("replicas", () -> ReplicasCommand.line(context));
    commands.add("bench", () -> new BenchCommand(context));
    commands.add("gameday", () -> new GameDayCommand(context));
    commands.add("reset", () -> new ResetCommand(context));
    commands.add("requests", () -> new RequestsCommand(context));
    commands.add("sweep", () -> new SweepCommand(context));
    commands.add("advice", () -> new AdviceCommand(context));
    commands.add("save", () -> new SaveCommand(context));
    commands.add("close-shards", () -> new CloseShardsCommand(context));
    commands.add("fault", () -> new FaultCommand(context));
    commands.add("ttl", () -> TtlCommand.line(context));
    commands.add("link", () -> new LinkCommand(context));
    commands.add("isolate", () -> new IsolateCommand(context));
    commands.add("completion", () -> new CompletionCommand(context, commands::all));
    commands.add("help", () -> new HelpCommand(context, commands::all));
    return commands;
  }

  private static void addOperations(Subcommands commands, CommandContext context) {
    commands.add("nodes", () -> new NodesCommand(context));
    commands.add("jobs", () -> new JobsCommand(context));
    commands.add("partitions", () -> new PartitionsCommand(context));
    commands.add("split", () -> new SplitCommand(context));
    commands.add("move", () -> new MoveCommand(context));
    commands.add("transfer", () -> new TransferCommand(context));
    commands.add("drain", () -> new DrainCommand(context));
    commands.add("decommission", () -> new DecommissionCommand(context));
    commands.add("safe-to-stop", () -> new SafeToStopCommand(context));
    commands.add("clock", () -> ClockCommand.line(context));
    commands.add("upgrade", () -> UpgradeCommand.line(context));
    commands.add("rollout", () -> RolloutCommand.line(context));
    commands.add("backup", () -> BackupCommand.line(context));
    commands.add("archive", () -> ArchiveCommand.line(context));
    commands.add("scrub", () -> ScrubCommand.line(context));
    commands.add("forget-routes", () -> new ForgetRoutesCommand(context));
    commands.add("status", () -> new StatusCommand(context));
    commands.add("health", () -> new HealthCommand(context));
    commands.add("alarms", () -> AlarmsCommand.line(context));
    commands.add("config", () -> ConfigCommand.line(context));
    commands.add("log-level", () -> new LogLevelCommand(context));
    commands.add("availability", () -> new AvailabilityCommand(context));
    commands.add("slow", () -> new SlowCommand(context));
    commands.add("hot", () -> new HotCommand(context));
    commands.add("canary", () -> CanaryCommand.line(context));
    commands.add("csm-agent", () -> new CsmAgentCommand(context));
    commands.add("support-bundle", () -> new SupportBundleCommand(context));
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
    failure.getCommandLine().getErr().println("evenkeel: " + usageError(failure));
    return ExitCodes.USAGE;
  }

  private static String usageError(ParameterException failure) {
    CommandLine at = failure.getCommandLine();
    String help = " (see " + at.getCommandSpec().qualifiedName() + " --help)";
    if (!(failure instanceof UnmatchedArgumentException unmatched)
        || unmatched.getUnmatched().isEmpty()) {
      return failure.getMessage() + help;
    }
    String typed = unmatched.getUnmatched().getFirst();
    if (unmatched.isUnknownOption()) {
      return failure.getMessage()
          + (at.getParent() == null ? "; put options after the command" : "")
          + help;
    }
    return at.getSubcommands().isEmpty() || !at.getCommandSpec().positionalParameters().isEmpty()
        ? "unexpected argument '" + typed + "'" + help
        : HelpCommand.unknownCommand(at, typed);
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
