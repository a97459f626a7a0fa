package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.Import;
import dev.evenkeel.tools.transfer.ReadingOptions;
import dev.evenkeel.tools.transfer.TransferProgress;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel import`: imports a file into a table.
@Command(
    name = "import",
    description = "Import a JSON, DynamoDB JSON or CSV file into a table.",
    footer = {
      "",
      "  evenkeel import places places.csv",
      "  evenkeel import places places.csv --types zip=string --decimal comma",
      "  aws dynamodb scan --table-name old | evenkeel import new -",
      "",
      "The format is detected from the content. Existing items with the same key are replaced; if a key repeats in the file, the last item wins. Rejected items are written with the reasons to a file next to the input (items.refused.csv for items.csv), and the command exits with status 6. To resume an interrupted import, run the same command with --resume.",
    })
public final class ImportCommand extends ClientCommand implements Import.Listener {
  /// Long enough that throttling or a server restart only delays the import.
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  private static final int REASONS_MAX = 10;

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "File to import, or - for standard input.")
  private String file = "";

  @Option(
      names = "--format",
      paramLabel = "NAME",
      description =
          "How to read objects such as {\"N\":\"12\"}. auto: as typed values, unless the rest of"
              + " the item is plain. plain: as maps. dynamodb: require DynamoDB JSON (default: auto).")
  private ReadingOptions.Format format = ReadingOptions.Format.AUTO;

  @Option(
      names = "--types",
      paramLabel = "NAME=TYPE,...",
      description = "Types of CSV columns: string, number, boolean, binary or json.")
  private List<String> types = List.of();

  @Option(
      names = "--decimal",
      paramLabel = "SIGN",
      description = "Decimal separator in a CSV file: point (1,234.5) or comma (1.234,5).")
  private ReadingOptions.@Nullable Decimal decimal;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Character encoding, such as windows-1250 or UTF-16 (default: UTF-8).")
  private String encoding = "UTF-8";

  @Option(
      names = "--no-value",
      paramLabel = "TEXT",
      description = "Treat CSV cells with this text as empty, such as N/A. Repeatable.")
  private List<String> noValue = List.of();

  @Option(names = "--skip-unnamed", description = "Leave out CSV columns that have no name.")
  private boolean skipsUnnamed;

  @Option(
      names = "--partial-scan",
      description = "Accept a saved Scan or Query response without its last page.")
  private boolean allowsPartialScan;

  @Option(
      names = "--resume",
      description = "Continue an interrupted import, and skip the items that it had written.")
  private boolean resumes;

  @Option(names = "--json", description = "Print a JSON summary to standard output.")
  private boolean json;

  private final AtomicInteger reasons = new AtomicInteger();
  private @Nullable ProgressLine progress;

  public ImportCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    ReadingOptions options =
        new ReadingOptions(
            ReadingOptions.encoding(encoding),
            decimal,
            ReadingOptions.kinds(types),
            format,
            noValue,
            skipsUnnamed,
            allowsPartialScan);
    TransferProgress transferProgress = new TransferProgress();
    try (ProgressLine line = new ProgressLine(context(), transferProgress)) {
      progress = line;
      Import importer = new Import(client, shape, RETRY_TIMEOUT, this);
      return file.equals("-")
          ? importStandardInput(importer, options, transferProgress)
          : report(importer.run(existingFile(), options, start(), transferProgress));
    } catch (EOFException | ZipException e) {
      throw CommandException.failure(file + " is a truncated or corrupt gzip file");
    } catch (IOException | UncheckedIOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private Path existingFile() throws CommandException {
    Path path = Path.of(file);
    if (!Files.isRegularFile(path)) {
      throw CommandException.failure(
          Files.exists(path) ? file + " is not a regular file" : "file not found: " + file);
    }
    return path;
  }

  /// The resume point is written next to the file.
  private Import.Start start() {
    if (!Files.isWritable(Path.of(file).toAbsolutePath().getParent())) {
      return Import.Start.UNRECORDED;
    }
    return resumes ? Import.Start.RESUME_POINT : Import.Start.BEGINNING;
  }

  /// Imports standard input. It is spooled to a temporary file because the import reads it twice.
  private int importStandardInput(
      Import importer, ReadingOptions options, TransferProgress transferProgress)
      throws IOException, SyntaxException, ClientException, InterruptedException {
    Path directory = Files.createTempDirectory("evenkeel-import");
    Path spooled = directory.resolve(table);
    try {
      Files.copy(context().in(), spooled);
      Import.Outcome outcome =
          importer.run(spooled, options, Import.Start.UNRECORDED, transferProgress);
      Path rejectFile = outcome.rejectFile() == null ? null : unusedName(outcome.rejectFile());
      return report(
          new Import.Outcome(outcome.items(), outcome.rejected(), outcome.repeated(), rejectFile));
    } finally {
      Files.deleteIfExists(spooled);
      // Rejected lines move to the working directory, even if the import has failed.
      try (DirectoryStream<Path> rejected = Files.newDirectoryStream(directory)) {
        for (Path each : rejected) {
          Files.move(each, unusedName(each));
        }
      }
      Files.deleteIfExists(directory);
    }
  }

  /// An earlier file may have the only copy of the lines that it has taken from standard input.
  private static Path unusedName(Path file) {
    Path name = file.getFileName();
    for (int number = 2; Files.exists(name); number++) {
      name = Path.of(number + "-" + file.getFileName());
    }
    return name;
  }

  private int report(Import.Outcome outcome) {
    if (json) {
      Map<String, AttributeValue> members = new LinkedHashMap<>();
      members.put("items", AttributeValue.N.of(outcome.items()));
      members.put("refused", AttributeValue.N.of(outcome.rejected()));
      members.put("repeated", AttributeValue.N.of(outcome.repeated()));
      if (outcome.rejectFile() != null) {
        members.put("file", new AttributeValue.S(outcome.rejectFile().toString()));
      }
      print(JsonText.text(AttributeValue.M.of(members)));
    }
    printStatus(progress == null ? "" : progress.summary() + " into " + table);
    if (outcome.repeated() > 0) {
      printStatus(outcome.repeated() + " replaced an earlier item with the same key in the file");
    }
    if (outcome.rejected() == 0) {
      return ExitCodes.OK;
    }
    printStatus(
        outcome.rejected()
            + " of "
            + outcome.items()
            + " were rejected; see "
            + outcome.rejectFile());
    return ExitCodes.PARTIAL;
  }

  private void printStatus(String line) {
    if (progress != null) {
      progress.print(line);
    }
  }

  @Override
  public void onStart(String note) {
    printStatus(note);
  }

  @Override
  public void warn(String warning) {
    printStatus("warning: " + warning);
  }

  @Override
  public void onResume(long items) {
    printStatus("resuming after " + items + " items already imported");
  }

  @Override
  public void onRejected(long line, String reason) {
    int count = reasons.incrementAndGet();
    if (count <= REASONS_MAX) {
      printStatus(
          "line "
              + line
              + ": "
              + reason
              + (count == REASONS_MAX ? "; see the reject file for further errors" : ""));
    }
  }
}
