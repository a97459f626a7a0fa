package dev.evenkeel.cli;

import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.N;
import dev.evenkeel.model.AttributeValue.S;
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

/// `evenkeel restore`: brings a region back whose nodes are gone.
@Command(
    name = "restore",
    description = "Brings a lost region back, out of its archive.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true)
final class RestoreCommand {
  private static final String FOOTER =
      "%n'evenkeel jobs' shows how far the tables are. One that is there already is left alone.";

  private RestoreCommand() {}

  static CommandLine line(Launcher launcher, Surroundings surroundings) {
    return new CommandLine(new RestoreCommand())
        .addSubcommand(new Region(launcher, surroundings))
        .addSubcommand(new Tables(surroundings));
  }

  /// Which region, as of when.
  private static final class Source {
    @Option(
        names = "--region-id",
        paramLabel = "ID",
        description = "Which, where the archive has several; without it they are listed.")
    private String region = "";

    @Option(
        names = "--at",
        paramLabel = "TIME",
        description =
            "As it was then, such as 2026-12-24T10:15:00Z (default: as late as possible).")
    private @Nullable String at;

    @Nullable Instant time() throws Refusal {
      try {
        return at == null ? null : Instant.ofEpochMilli(Instant.parse(at).toEpochMilli());
      } catch (DateTimeException | ArithmeticException _) {
        throw Refusal.misuse("--at: '" + at + "' is no time such as 2026-12-24T10:15:00Z");
      }
    }
  }

  @Command(
      name = "region",
      description =
          "Runs a new node, as 'start' does, with the tables and backups of the lost region.",
      footer = FOOTER)
  private static final class Region extends StartCommand {
    @Mixin private Source source = new Source();

    @Option(
        names = "--master-key",
        paramLabel = "FILE",
        description = "A copy of a lost node's keys/master.key: brings the access keys back too.")
    private @Nullable Path masterKey;

    private final Launcher nodes;

    Region(Launcher launcher, Surroundings surroundings) {
      super(launcher, surroundings);
      this.nodes = launcher;
    }

    @Override
    FirstStep firstStep(Settings settings) throws Refusal {
      if (!settings.isArchiveTold()) {
        throw Refusal.misuse("--archive is missing: where did the lost region have it?");
      }
      @Nullable Instant time = source.time();
      if (masterKey != null) {
        nodes.restoreKeys(settings, masterKey);
      }
      return node -> node.restore(source.region, time) + "\n";
    }
  }

  @Command(
      name = "tables",
      description = "Has nodes do the same that run already, with the lost region's --archive.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      footer = FOOTER)
  private static final class Tables extends FleetTask {
    @Mixin private Source source = new Source();

    Tables(Surroundings surroundings) {
      super(surroundings);
    }

    @Override
    String operation() {
      return "RestoreRegion";
    }

    @Override
    Map<String, AttributeValue> request() throws Refusal {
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
