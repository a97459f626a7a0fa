package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.tools.cli.admin.FleetCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel restore`: restores a cluster whose nodes have been lost.
@Command(
    name = "restore",
    description = "Restore a lost cluster from its archive.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true)
public final class RestoreCommand {
  private static final String FOOTER =
      "%nUse 'evenkeel jobs' to track progress. Tables that already exist are skipped.";

  private RestoreCommand() {}

  public static CommandLine line(Launcher launcher, CommandContext context) {
    return new CommandLine(new RestoreCommand())
        .addSubcommand(new Region(launcher, context))
        .addSubcommand(new Tables(context));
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

    @Option(
        names = "--master-key",
        paramLabel = "FILE",
        description =
            "Also restore the access keys, using this copy of a lost node's keys/master.key.")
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
      mixinStandardHelpOptions = true,
      sortOptions = false,
      footer = FOOTER)
  private static final class Tables extends FleetCommand {
    @Mixin private Source source = new Source();

    Tables(CommandContext context) {
      super(context);
    }

    @Override
    protected String operation() {
      return "RestoreRegion";
    }

    @Override
    protected Map<String, AttributeValue> request() throws CommandException {
      Map<String, AttributeValue> request = new LinkedHashMap<>();
      request.put("Region", new S(source.region));
      @Nullable Instant time = source.time();
      if (time != null) {
        request.put("At", N.of(time.getEpochSecond()));
      }
      return request;
    }
  }
}
