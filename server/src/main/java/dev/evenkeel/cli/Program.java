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

/// The command `evenkeel`: finds the subcommand and turns its outcome into an exit code.
@Command(
    name = "evenkeel",
    description = "A database that speaks DynamoDB's API.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true,
    versionProvider = Program.Version.class)
public final class Program implements Runnable {
  /// What Java puts in the place of a letter that it cannot read.
  private static final char UNREADABLE = '\uFFFD';

  @Spec private @Nullable CommandSpec spec;

  private Program() {}

  /// Runs the command that `args` name.
  ///
  /// @return the process's exit code
  public static int run(String[] args, Launcher launcher, Surroundings surroundings) {
    if (String.join("", args).indexOf(UNREADABLE) >= 0) {
      // Else it would be stored so.
      surroundings
          .err()
          .println(
              "evenkeel: letters of the command line are not in this shell's encoding;"
                  + " 'export LC_ALL=C.UTF-8' sets one that has them all");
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

  /// Each command is made when it is needed: picocli looks at its class then, and that takes time.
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
        at.getErr().println("evenkeel: there is no command '" + typed + "'; is it '" + near + "'?");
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
    at.getErr().println("evenkeel: this is a bug; please report it with the lines below");
    failure.printStackTrace(at.getErr());
    return ExitCodes.BUG;
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /// The version that the jar's manifest bears.
  static final class Version implements IVersionProvider {
    /// Three numbers, or what a program says that was not built as a jar.
    static String number() {
      String version = Program.class.getPackage().getImplementationVersion();
      return version == null ? "development" : version;
    }

    @Override
    public String[] getVersion() {
      return new String[] {
        "evenkeel " + number() + " (Java " + Runtime.version() + ")",
      };
    }
  }
}
