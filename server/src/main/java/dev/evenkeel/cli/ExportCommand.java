package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.transfer.Export;
import dev.evenkeel.transfer.Export.Form;
import dev.evenkeel.transfer.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel export`: exports a table to a file.
@Command(
    name = "export",
    description = "Export a table to a file or to standard output.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel export places places.csv",
      "  evenkeel export places | jq .city",
      "",
      "To resume an interrupted export, run the same command again.",
    })
final class ExportCommand extends TableTask {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /// Extensions that promise a format or compression that `export` cannot write.
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          "xls[xmb]?|ods|numbers|tsv|tab|xml|html?|ya?ml|toml|pdf|sql|db|sqlite3?|parquet|avro|orc"
              + "|arrow|feather|ion|bson|zip|7z|rar|tar|tgz|gz|gzip|bz2|xz|zstd?|lz4|br|snappy");

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "Output file; add .gz to compress it (default: standard output).")
  private @Nullable String file;

  @Option(
      names = "--format",
      paramLabel = "NAME",
      description = {
        "Output format: jsonl (plain JSON, one item per line), json (a JSON array), csv or dynamodb (DynamoDB JSON, one item per line).",
        "Default: inferred from the file extension, or jsonl."
      })
  private @Nullable String format;

  ExportCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, Refusal, InterruptedException {
    Form form = form();
    TableShape shape = TableShape.describe(client, table);
    Tally tally = new Tally();
    Export copy = new Export(client, shape, form, PATIENCE, tally);
    try (ProgressLine progress = new ProgressLine(surroundings(), tally)) {
      if (file == null || file.equals("-")) {
        copy.run(surroundings().out());
        if (surroundings().out().checkError()) {
          throw Refusal.because("cannot write to standard output; the export is incomplete");
        }
      } else {
        copy.run(
            Path.of(file),
            items -> progress.print("resuming after " + items + " items already exported"));
        progress.print(
            progress.summary() + " from " + table + (form == Form.LINES ? ", as JSON Lines" : ""));
      }
      return ExitCodes.DONE;
    } catch (IOException e) {
      throw Refusal.because("cannot write " + e.getMessage());
    }
  }

  private Form form() throws Refusal {
    String name = file == null ? "" : file.toLowerCase(Locale.ROOT);
    name =
        name.endsWith(Export.GZIP) ? name.substring(0, name.length() - Export.GZIP.length()) : name;
    String ending = name.substring(name.lastIndexOf('.') + 1);
    if (name.contains(".") && UNSUPPORTED.matcher(ending).matches()) {
      throw Refusal.misuse(
          "cannot export to a ."
              + ending
              + " file; use .jsonl, .json or .csv, optionally with .gz");
    }
    return switch (format == null ? ending : format) {
      case "csv" -> Form.CSV;
      case "json" -> Form.ARRAY;
      case "dynamodb" -> Form.TYPED;
      case "jsonl" -> Form.LINES;
      case String other when format != null ->
          throw Refusal.misuse("--format: '" + other + "' is not one of jsonl, json, csv, dynamodb");
      default -> Form.LINES;
    };
  }
}
