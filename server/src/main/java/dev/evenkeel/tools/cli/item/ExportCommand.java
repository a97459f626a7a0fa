package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.Export;
import dev.evenkeel.tools.transfer.Export.Form;
import dev.evenkeel.tools.transfer.TransferProgress;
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
    footer = {
      "",
      "  evenkeel export places places.csv",
      "  evenkeel export places | jq .city",
      "",
      "To resume an interrupted export, run the same command with --resume.",
    })
public final class ExportCommand extends ClientCommand {
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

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

  @Option(
      names = "--eventual",
      description =
          "Use eventually consistent reads, which need no quorum but may miss recent writes.")
  private boolean isEventual;

  @Option(
      names = "--resume",
      description = "Continue an interrupted export, and keep the items that it had read.")
  private boolean resumes;

  public ExportCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Form form = form();
    TableShape shape = TableShape.describe(client, table);
    TransferProgress transferProgress = new TransferProgress();
    Export export = new Export(client, shape, form, !isEventual, RETRY_TIMEOUT, transferProgress);
    try (ProgressLine progress = new ProgressLine(context(), transferProgress)) {
      if (file == null || file.equals("-")) {
        export.run(context().out());
        if (context().out().checkError()) {
          throw CommandException.failure(
              "cannot write to standard output; the export is incomplete");
        }
      } else {
        export.run(
            Path.of(file),
            resumes,
            items -> progress.print("resuming after " + items + " items already exported"));
        progress.print(
            progress.summary() + " from " + table + (form == Form.LINES ? ", as JSON Lines" : ""));
      }
      return ExitCodes.OK;
    } catch (IOException e) {
      throw CommandException.failure("cannot write " + e.getMessage());
    }
  }

  private Form form() throws CommandException {
    String name = file == null ? "" : file.toLowerCase(Locale.ROOT);
    name =
        name.endsWith(Export.GZIP) ? name.substring(0, name.length() - Export.GZIP.length()) : name;
    String extension = name.substring(name.lastIndexOf('.') + 1);
    if (name.contains(".") && UNSUPPORTED.matcher(extension).matches()) {
      throw CommandException.usage(
          "cannot export to a ."
              + extension
              + " file; use .jsonl, .json or .csv, optionally with .gz");
    }
    return switch (format == null ? extension : format) {
      case "csv" -> Form.CSV;
      case "json" -> Form.ARRAY;
      case "dynamodb" -> Form.TYPED;
      case "jsonl" -> Form.LINES;
      case String other when format != null ->
          throw CommandException.usage(
              "--format: '" + other + "' is not one of jsonl, json, csv, dynamodb");
      default -> Form.LINES;
    };
  }
}
