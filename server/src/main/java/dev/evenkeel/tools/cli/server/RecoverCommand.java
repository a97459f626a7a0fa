package dev.evenkeel.tools.cli.server;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel recover`: forms a new cluster from the nodes that have survived the loss of a quorum.
@Command(
    name = "recover",
    description = "Recover a cluster that has lost a quorum for good, from its stopped survivors.",
    footer = {
      "",
      "Run it on each surviving node, with the same settings as 'start'.",
      "Without --confirm or --report, it shows the plan and changes nothing."
    })
public final class RecoverCommand implements Callable<Integer> {
  private static final List<String> COLUMNS =
      List.of("table", "partition", "bestState", "slot", "newMembers", "mayBeLost");

  private final Launcher launcher;
  private final CommandContext context;

  @Parameters(
      paramLabel = "REPORT",
      description = "The reports of all survivors, if there are several.")
  private List<Path> reports = List.of();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write this node's report for the other survivors.")
  private @Nullable Path report;

  @Option(
      names = "--confirm",
      paramLabel = "PLAN",
      description = "Apply the plan with this ID, and accept its losses.")
  private @Nullable String confirmed;

  @Option(
      names = "--without-archive",
      description = "Ignore an unavailable archive, and give up the writes that only it has.")
  private boolean ignoresArchive;

  @Option(names = "--json", description = "Print the plan as JSON.")
  private boolean json;

  @Option(
      names = "--scratch",
      paramLabel = "DIR",
      description =
          "Directory for temporary files (default: the data directory, unless its disk is nearly full).")
  private @Nullable Path scratch;

  @Mixin private StoppedOption stopped = new StoppedOption();
  @Mixin private SettingOptions options = new SettingOptions(SettingTopic.allKeys());

  public RecoverCommand(Launcher launcher, CommandContext context) {
    this.launcher = launcher;
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {
    if (report != null && (confirmed != null || !reports.isEmpty())) {
      throw CommandException.usage("--report cannot be combined with --confirm or other reports");
    }
    if (json && (report != null || confirmed != null)) {
      throw CommandException.usage("--json applies only to showing the plan");
    }
    Survivor.Options choices = new Survivor.Options(!ignoresArchive, scratch, stopped.nodes);
    try (Survivor node = launcher.survivor(options.read(context), choices)) {
      for (Path each : reports) {
        read(each, node);
      }
      if (report != null) {
        write(report, node);
        context
            .out()
            .println(
                "Wrote "
                    + report
                    + ". Copy it to the other survivors. This node cannot start until you confirm a plan.");
      } else if (confirmed != null) {
        node.confirm(confirmed);
        context
            .out()
            .println(
                "Confirmed plan "
                    + confirmed
                    + ". Once every survivor has confirmed it, start them all. Then replace the lost nodes with empty ones.");
      } else if (json) {
        context.out().println(JsonText.text(toJson(node.plan())));
      } else {
        print(node.plan());
      }
      return ExitCodes.OK;
    } catch (IOException e) {
      throw CommandException.failure("cannot recover: " + reason(e));
    }
  }

  private static void read(Path file, Survivor node) throws CommandException {
    try (InputStream in = Files.newInputStream(file)) {
      node.addReport(in);
    } catch (IOException e) {
      throw CommandException.failure("cannot use the report " + file + ": " + reason(e));
    }
  }

  /// A report contains the catalogue and recent writes.
  private static void write(Path file, Survivor node) throws IOException {
    DurableFiles.replace(
        file,
        DurableFiles.PRIVATE,
        next -> {
          try (OutputStream out = Files.newOutputStream(next)) {
            node.writeReport(out);
          }
        });
  }

  static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> failure.getMessage() + " not found";
      case AccessDeniedException _ -> "permission denied for " + failure.getMessage();
      default ->
          String.valueOf(failure.getMessage()).contains("No space left")
              ? "the disk is full; free some space, or pass --scratch if it is the temporary directory's, and repeat the command"
              : String.valueOf(failure.getMessage());
    };
  }

  private void print(Survivor.Plan plan) {
    plan.summary().forEach(context.out()::println);
    context.out().println();
    TextTable table = new TextTable(Integer.MAX_VALUE);
    plan.rows().forEach(table::add);
    table.lines().forEach(context.out()::println);
    context.out().println();
    plan.notes().forEach(context.out()::println);
    context.out().println();
    context
        .out()
        .println(
            "Nothing was changed. To apply this plan, repeat the command on every survivor with --confirm "
                + plan.id());
  }

  private static AttributeValue toJson(Survivor.Plan plan) {
    return object(
        "plan",
        plan.id(),
        "summary",
        plan.summary(),
        "lostNodes",
        plan.lostNodes(),
        "rebuiltIndexes",
        plan.rebuiltIndexes(),
        "disabledTriggers",
        plan.disabledTriggers(),
        "neededBytes",
        plan.neededBytes(),
        "freeBytes",
        plan.freeBytes(),
        "partitions",
        plan.rows().stream().skip(1).map(RecoverCommand::toJson).toList(),
        "notes",
        plan.notes());
  }

  private static AttributeValue toJson(List<String> row) {
    Map<String, AttributeValue> members = new LinkedHashMap<>();
    COLUMNS.forEach(name -> members.put(name, new AttributeValue.S(row.get(members.size()))));
    return AttributeValue.M.of(members);
  }
}
