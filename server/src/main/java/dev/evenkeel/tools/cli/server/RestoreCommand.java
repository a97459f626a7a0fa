package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.tools.cli.admin.FleetCommand;
import dev.evenkeel.tools.cli.admin.RestoreWatch;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel restore`: restores a cluster whose nodes have been lost.
@Command(name = "restore", description = "Restore a lost cluster, or tables from another archive.")
public final class RestoreCommand {
  private static final String FOOTER =
      "%nUse 'evenkeel jobs' to track progress. Tables that already exist are skipped.";

  private static final String MASTER_KEY =
      "Restore the access keys with this copy of a lost node's keys/master.key. An encrypted archive does not need it.";

  /// The server first reads the source's journals.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private RestoreCommand() {}

  public static CommandLine line(Launcher launcher, CommandContext context) {
    return new CommandLine(new RestoreCommand())
        .addSubcommand(new Region(launcher, context))
        .addSubcommand(new Tables(context))
        .addSubcommand(new From(context));
  }

  /// The options that select the region and the point in time to restore.
  private static final class Source {
    @Option(
        names = "--region-id",
        paramLabel = "ID",
        description = "Region to restore if the archive contains several. Omit it to list them.")
    private String region = "";

    @Option(
        names = "--at",
        paramLabel = "TIME",
        description =
            "Point in time to restore, such as 2026-12-24T10:15:00Z (default: the latest available).")
    private @Nullable String at;

    Map<String, AttributeValue> request() throws CommandException {
      Map<String, AttributeValue> request = new LinkedHashMap<>();
      request.put("Region", new S(region));
      @Nullable Instant time = time();
      if (time != null) {
        request.put("At", N.of(time.getEpochSecond()));
      }
      return request;
    }

    @Nullable Instant time() throws CommandException {
      try {
        return at == null ? null : Instant.ofEpochMilli(Instant.parse(at).toEpochMilli());
      } catch (DateTimeException | ArithmeticException _) {
        throw CommandException.usage(
            "--at: '" + at + "' is not a timestamp such as 2026-12-24T10:15:00Z");
      }
    }
  }

  @Command(
      name = "region",
      description =
          "Start a new node, like 'start', and restore the lost cluster's tables and backups.",
      footer = FOOTER)
  private static final class Region extends StartCommand {
    @Mixin private Source source = new Source();

    @Option(names = "--master-key", paramLabel = "FILE", description = MASTER_KEY)
    private @Nullable Path masterKey;

    private final Launcher nodes;

    Region(Launcher launcher, CommandContext context) {
      super(launcher, context);
      this.nodes = launcher;
    }

    @Override
    FirstStep firstStep(Settings settings) throws CommandException {
      if (!settings.isArchiveConfigured()) {
        throw CommandException.usage(
            "--archive is required; pass the location of the lost cluster's archive");
      }
      @Nullable Instant time = source.time();
      nodes.prepareRestore(settings, masterKey, source.region, time);
      return node -> node.restore(source.region, time) + "\n";
    }
  }

  @Command(
      name = "tables",
      description =
          "Restore tables into a running cluster that was started with the lost cluster's --archive.",
      footer =
          FOOTER
              + "%nThe exit status is 1 if a table is not restored, or the archive has a problem.")
  private static final class Tables extends FleetCommand {
    private static final int MASTER_BYTES_MAX = 1_024;

    @Mixin private Source source = new Source();

    @Option(names = "--master-key", paramLabel = "FILE", description = MASTER_KEY)
    private @Nullable Path masterKey;

    Tables(CommandContext context) {
      super(context);
    }

    @Override
    protected String operation() {
      return "RestoreRegion";
    }

    @Override
    protected Map<String, AttributeValue> request() throws CommandException {
      Map<String, AttributeValue> request = source.request();
      if (masterKey != null) {
        request.put("MasterKey", new S(read(masterKey)));
      }
      return request;
    }

    @Override
    protected Duration readTimeout() {
      return TIMEOUT;
    }

    private static String read(Path file) throws CommandException {
      try (InputStream in = Files.newInputStream(file)) {
        String text = StrictText.decode(file.toString(), in.readNBytes(MASTER_BYTES_MAX)).strip();
        if (!text.matches("[A-Za-z0-9+/=]+")) {
          throw CommandException.failure(
              "--master-key: " + file + " is not a node's keys/master.key");
        }
        return text;
      } catch (StrictText.InvalidException e) {
        throw CommandException.failure("--master-key: " + e.getMessage());
      } catch (IOException _) {
        throw CommandException.failure("--master-key: " + file + " is not a readable file");
      }
    }
  }

  @Command(
      name = "from",
      description =
          "Restore tables from another cluster's archive or a copy of it, without writing to it.",
      footer =
          "%nWaits until the tables are ACTIVE. The restore continues if you interrupt the command.")
  private static final class From extends ClientCommand {

    @Parameters(
        index = "0",
        paramLabel = "SOURCE",
        description = "A name from the server's --restore-sources, or 'self' for its own archive.")
    private String name = "";

    @Parameters(
        index = "1..*",
        paramLabel = "TABLE[=NEW]",
        description =
            "Tables to restore, each optionally with a new name. Omit them to list the source.")
    private List<String> tables = new ArrayList<>();

    @Mixin private Source source = new Source();

    @Option(
        names = "--backup",
        paramLabel = "NAME",
        description =
            "Restore the backup with this name, ID or ARN, or the 'latest' one, instead of a time.")
    private @Nullable String backup;

    @Option(names = "--dry-run", description = "Show what would be done without doing it.")
    private boolean isDryRun;

    From(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Map<String, AttributeValue> targets = new LinkedHashMap<>();
      for (String table : tables) {
        List<String> names = List.of(table.split("=", 2));
        if (!names.stream().allMatch(TableSchema::isName)) {
          throw invalidTableName(table);
        }
        if (targets.put(names.getFirst(), new S(names.getLast())) != null) {
          throw CommandException.usage("table '" + names.getFirst() + "' is listed twice");
        }
      }
      Map<String, AttributeValue> request = source.request();
      request.put("Source", new S(name));
      request.put("Tables", AttributeValue.M.of(targets));
      request.put("DryRun", new AttributeValue.Bool(isDryRun));
      if (backup != null) {
        request.put("Backup", new S(backup));
      }
      print(
          Responses.text(
              new DynamoClient(client.target(), Duration.ZERO, TIMEOUT)
                  .callOnce(DynamoClient.ADMIN + "RestoreFromSource", request)
                  .get("message")));
      context().out().flush();
      if (!isDryRun) {
        for (AttributeValue target : targets.values()) {
          new RestoreWatch(
                  client.withRetryTimeout(Duration.ofMinutes(1)), context(), Responses.text(target))
              .await();
        }
      }
      return ExitCodes.OK;
    }
  }
}
