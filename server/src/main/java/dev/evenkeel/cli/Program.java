package dev.evenkeel.cli;

import dev.evenkeel.bench.BenchCommand;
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
import picocli.CommandLine.IVersionProvider;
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
public final class Program implements Runnable {
  /// The replacement character that Java substitutes for input it cannot decode.
  private static final char UNREADABLE = '\uFFFD';

  @Spec private @Nullable CommandSpec spec;

  private Program() {}

  /// Runs the command given by `args`.
  ///
  /// @return the exit status
  public static int run(String[] args, Launcher launcher, Surroundings surroundings) {
    if (String.join("", args).indexOf(UNREADABLE) >= 0) {
      // Otherwise the replacement characters would be stored as data.
      surroundings
          .err()
          .println(
              "evenkeel: the command line contains characters that are invalid in the current locale;" + " run 'export LC_ALL=C.UTF-8' and retry");
      return ExitCodes.MISUSE;
    }
    Map<String, Supplier<Object>> commands = commands(launcher, surroundings);
    Supplier<Object> named = args.length == 0 ? null : commands.get(args[0]);
    CommandLine line =
        named == null ? all(commands) : new CommandLine(new Program()).addSubcommand(named.get());
    line.setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Path.class, Program::path)
        .setOut(writer(surroundings.out()))
        .setErr(writer(surroundings.err()))
        .setParameterExceptionHandler((failure, given) -> misused(failure))
        .setExecutionExceptionHandler((failure, at, given) -> failed(failure, at));
    return line.execute(args);
  }

  /// Returns the subcommands as lazy suppliers, because picocli's reflection on each class is slow.
  private static Map<String, Supplier<Object>> commands(
      Launcher launcher, Surroundings surroundings) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("start", () -> new StartCommand(launcher, surroundings));
    commands.put("tables", () -> new TablesCommand(surroundings));
    commands.put("create", () -> new CreateCommand(surroundings));
    commands.put("drop", () -> new DropCommand(surroundings));
    commands.put("put", () -> new PutCommand(surroundings));
    commands.put("get", () -> new GetCommand(surroundings));
    commands.put("delete", () -> new DeleteCommand(surroundings));
    commands.put("query", () -> new QueryCommand(surroundings));
    commands.put("scan", () -> new ScanCommand(surroundings));
    commands.put("sql", () -> new SqlCommand(surroundings));
    commands.put("import", () -> new ImportCommand(surroundings));
    commands.put("export", () -> new ExportCommand(surroundings));
    commands.put("partitions", () -> new PartitionsCommand(surroundings));
    commands.put("hot", () -> new HotCommand(surroundings));
    commands.put("split", () -> new SplitCommand(surroundings));
    commands.put("nodes", () -> new NodesCommand(surroundings));
    commands.put("jobs", () -> new JobsCommand(surroundings));
    commands.put("move", () -> new MoveCommand(surroundings));
    commands.put("transfer", () -> new TransferCommand(surroundings));
    commands.put("forget-routes", () -> new ForgetRoutesCommand(surroundings));
    commands.put("restore", () -> RestoreCommand.line(launcher, surroundings));
    commands.put("safe-to-stop", () -> new SafeToStopCommand(surroundings));
    commands.put("drain", () -> new DrainCommand(surroundings));
    commands.put("decommission", () -> new DecommissionCommand(surroundings));
    commands.put("keys", () -> KeysCommand.line(launcher, surroundings));
    commands.put("status", () -> new StatusCommand(surroundings));
    commands.put("health", () -> new HealthCommand(surroundings));
    commands.put("ttl", () -> TtlCommand.line(surroundings));
    commands.put("bench", BenchCommand::new);
    commands.put("rehearse", () -> new RehearseCommand(launcher));
    commands.put("completion", () -> new CompletionCommand(surroundings, () -> all(commands)));
    return commands;
  }

  private static CommandLine all(Map<String, Supplier<Object>> commands) {
    CommandLine line = new CommandLine(new Program());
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
      return new Setting("path", value).path();
    } catch (Refusal refusal) {
      throw new CommandLine.TypeConversionException(refusal.getMessage());
    }
  }

  private static int misused(ParameterException failure) {
    CommandLine at = failure.getCommandLine();
    if (failure instanceof UnmatchedArgumentException unmatched && at.getParent() == null) {
      String typed = unmatched.getUnmatched().getFirst();
      String near = Nearest.to(typed, at.getSubcommands().keySet());
      if (near != null) {
        at.getErr().println("evenkeel: unknown command '" + typed + "'; did you mean '" + near + "'?");
        return ExitCodes.MISUSE;
      }
    }
    String help = at.getCommandSpec().qualifiedName() + " --help";
    at.getErr().println("evenkeel: " + failure.getMessage() + " (see " + help + ")");
    return ExitCodes.MISUSE;
  }

  private static int failed(Exception failure, CommandLine at) {
    if (failure instanceof Refusal refusal) {
      at.getErr().println("evenkeel: " + refusal.getMessage());
      return refusal.exitCode();
    }
    at.getErr().println("evenkeel: internal error; please report this bug with the stack trace below");
    failure.printStackTrace(at.getErr());
    return ExitCodes.BUG;
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }
}
