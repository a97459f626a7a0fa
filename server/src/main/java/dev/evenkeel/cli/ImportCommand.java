package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.transfer.Import;
import dev.evenkeel.transfer.ReadingOptions;
import dev.evenkeel.transfer.Tally;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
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
    description =
        "Import a JSON, DynamoDB JSON or CSV file into a table.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel import places places.csv",
      "  evenkeel import places places.csv --types zip=text --decimal comma",
      "  aws dynamodb scan --table-name old | evenkeel import new -",
      "",
      "The format is detected from the content. Existing items with the same key are replaced; if a key repeats in the file, the last item wins. Rejected items are written with the reasons to FILE.refused.csv or FILE.refused.jsonl, and the command exits with status 6. To resume an interrupted import, run the same command again.",
    })
final class ImportCommand extends TableTask implements Import.Listener {
  /// Long enough that throttling or a server restart only delays the import.
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final int REASONS_MAX = 10;

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "File to import, or - for standard input.")
  private String file = "";

  @Option(
      names = "--format",
      paramLabel = "NAME",
      description =
          "How to read objects such as {\"N\":\"12\"}. auto: as typed values, with a warning if the"
              + " rest is plain. plain: as maps. dynamodb: require DynamoDB JSON (default: auto).")
  private ReadingOptions.Format format = ReadingOptions.Format.AUTO;

  @Option(
      names = "--types",
      paramLabel = "NAME=TYPE",
      split = ",",
      description = "Types of CSV columns: text, number, truth (Boolean), json or binary.")
  private Map<String, String> types = Map.of();

  @Option(
      names = "--decimal",
      paramLabel = "SIGN",
      description = "Decimal separator in a CSV file: point (1,234.5) or comma (1.234,5).")
  private ReadingOptions.@Nullable Decimal decimal;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Character encoding, such as windows-1250 (default: detected from the content).")
  private @Nullable String encoding;

  @Option(
      names = "--json",
      description = "Print a JSON summary to standard output.")
  private boolean json;

  private final AtomicInteger reasons = new AtomicInteger();
  private @Nullable ProgressLine progress;

  ImportCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    ReadingOptions options = new ReadingOptions(charset(), decimal, types, format);
    Tally tally = new Tally();
    try (ProgressLine line = new ProgressLine(surroundings(), tally)) {
      progress = line;
      Import copy = new Import(client, shape, PATIENCE, this);
      return file.equals("-")
          ? ofInput(copy, options, tally)
          : said(copy.run(existing(), options, isKept(), tally));
    } catch (EOFException | ZipException e) {
      throw Refusal.because(file + " is a truncated or corrupt gzip file");
    } catch (IOException | UncheckedIOException e) {
      throw Refusal.because(String.valueOf(e.getMessage()));
    }
  }

  private @Nullable Charset charset() throws Refusal {
    try {
      return encoding == null ? null : Charset.forName(encoding);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException _) {
      throw Refusal.misuse("--encoding: unknown encoding '" + encoding + "'");
    }
  }

  private Path existing() throws Refusal {
    Path path = Path.of(file);
    if (!Files.isRegularFile(path)) {
      throw Refusal.because(Files.exists(path) ? file + " is not a regular file" : "file not found: " + file);
    }
    return path;
  }

  /// Whether a resume point can be written next to the file.
  private boolean isKept() {
    return Files.isWritable(Path.of(file).toAbsolutePath().getParent());
  }

  /// Imports standard input. It is spooled to a temporary file because the import reads it twice.
  private int ofInput(Import copy, ReadingOptions options, Tally tally)
      throws IOException, TextFault, CallFailure, InterruptedException {
    Path folder = Files.createTempDirectory("evenkeel-import");
    Path kept = folder.resolve(table);
    try {
      Files.copy(surroundings().in(), kept);
      Import.Outcome outcome = copy.run(kept, options, false, tally);
      Path refusals = outcome.refusals() == null ? null : outcome.refusals().getFileName();
      return said(
          new Import.Outcome(outcome.items(), outcome.refused(), outcome.repeated(), refusals));
    } finally {
      Files.deleteIfExists(kept);
      // Rejected lines move to the working directory, even if the import has failed.
      try (DirectoryStream<Path> rejected = Files.newDirectoryStream(folder)) {
        for (Path each : rejected) {
          Files.move(each, each.getFileName(), StandardCopyOption.REPLACE_EXISTING);
        }
      }
      Files.deleteIfExists(folder);
    }
  }

  private int said(Import.Outcome outcome) {
    if (json) {
      Map<String, AttributeValue> members = new LinkedHashMap<>();
      members.put("items", AttributeValue.N.of(outcome.items()));
      members.put("refused", AttributeValue.N.of(outcome.refused()));
      members.put("repeated", AttributeValue.N.of(outcome.repeated()));
      if (outcome.refusals() != null) {
        members.put("file", new AttributeValue.S(outcome.refusals().toString()));
      }
      print(new String(JsonText.bytes(AttributeValue.M.of(members)), StandardCharsets.UTF_8));
    }
    say(progress == null ? "" : progress.summary() + " into " + table);
    if (outcome.repeated() > 0) {
      say(outcome.repeated() + " replaced an earlier item with the same key in the file");
    }
    if (outcome.refused() == 0) {
      return ExitCodes.DONE;
    }
    say(
        outcome.refused()
            + " of "
            + outcome.items()
            + " were rejected; see "
            + outcome.refusals());
    return ExitCodes.PARTLY;
  }

  private void say(String line) {
    if (progress != null) {
      progress.print(line);
    }
  }

  @Override
  public void begins(String note) {
    say(note);
  }

  @Override
  public void warn(String warning) {
    say("warning: " + warning);
  }

  @Override
  public void goesOn(long items) {
    say("resuming after " + items + " items already imported");
  }

  @Override
  public void refused(long line, String reason) {
    int count = reasons.incrementAndGet();
    if (count <= REASONS_MAX) {
      say("line " + line + ": " + reason + (count == REASONS_MAX ? "; see the reject file for further errors" : ""));
    }
  }
}
