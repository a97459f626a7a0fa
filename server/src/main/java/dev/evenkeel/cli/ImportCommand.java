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

/// `evenkeel import`: copies a file into a table.
@Command(
    name = "import",
    description =
        "Copies a file into a table: JSON, DynamoDB's JSON or CSV, found by what it holds.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel import places places.csv",
      "  evenkeel import places places.csv --types zip=text --decimal comma",
      "  aws dynamodb scan --table-name old | evenkeel import new -",
      "",
      "Items with the same key are replaced; of several in the file the last one stays. What the"
          + " table does not take goes into FILE.refused.csv or .jsonl with the reasons, and the"
          + " command ends with 6. After an interruption the same command goes on where it was.",
    })
final class ImportCommand extends TableTask implements Import.Listener {
  /// A table that is throttled, or a server that starts anew, costs time and nothing else.
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final int REASONS_MAX = 10;

  @Parameters(index = "0", paramLabel = "TABLE", description = "The table's name.")
  private String table = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "The file, or - for standard input.")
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
      description = "What columns of a CSV file are: text, number, truth, json or binary.")
  private Map<String, String> types = Map.of();

  @Option(
      names = "--decimal",
      paramLabel = "SIGN",
      description = "How numbers of a CSV file are written: point (1,234.5) or comma (1.234,5).")
  private ReadingOptions.@Nullable Decimal decimal;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Such as windows-1250 (default: found by what the file holds).")
  private @Nullable String encoding;

  @Option(
      names = "--json",
      description = "Say as JSON what became of the file, on standard output.")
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
      throw Refusal.misuse("--encoding: there is no '" + encoding + "'");
    }
  }

  private Path existing() throws Refusal {
    Path path = Path.of(file);
    if (!Files.isRegularFile(path)) {
      throw Refusal.because(Files.exists(path) ? file + " is no file" : "there is no file " + file);
    }
    return path;
  }

  /// Whether a mark can be kept beside the file.
  private boolean isKept() {
    return Files.isWritable(Path.of(file).toAbsolutePath().getParent());
  }

  /// What comes only once is kept while it is read, for it is read twice.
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
      say(outcome.repeated() + " had the key of an earlier one in the file and took its place");
    }
    if (outcome.refused() == 0) {
      return ExitCodes.DONE;
    }
    say(
        outcome.refused()
            + " of "
            + outcome.items()
            + " were refused; they are in "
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
    say("going on behind the first " + items + ", which were done before");
  }

  @Override
  public void refused(long line, String reason) {
    int count = reasons.incrementAndGet();
    if (count <= REASONS_MAX) {
      say("line " + line + ": " + reason + (count == REASONS_MAX ? "; more are in the file" : ""));
    }
  }
}
