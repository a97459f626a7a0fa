package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Profile;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import dev.evenkeel.tools.migrate.Endpoint;
import dev.evenkeel.tools.migrate.Migration;
import dev.evenkeel.tools.migrate.MigrationException;
import dev.evenkeel.tools.migrate.RemoteTable;
import dev.evenkeel.tools.migrate.Reporter;
import dev.evenkeel.tools.migrate.UncopiedSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Base class of the commands that connect to a source and a target.
abstract class MigrationCommand implements Callable<Integer> {
  // The parser would demand required arguments of `migrate` from its subcommands too.
  @Parameters(index = "0", arity = "0..1", paramLabel = "TABLE", description = "Source table.")
  private String table = "";

  @Option(names = "--from", paramLabel = "URL", description = "Server of the source (required).")
  private String from = "";

  @Option(names = "--to", paramLabel = "URL", description = "Server of the target (required).")
  private String to = "";

  @Option(
      names = "--to-table",
      paramLabel = "NAME",
      description = "Name of the target table (default: TABLE).")
  private @Nullable String toTable;

  @Option(
      names = "--from-profile",
      paramLabel = "NAME",
      description = "Profile in ~/.aws for the source (default: same as the AWS CLI).")
  private @Nullable String fromProfile;

  @Option(
      names = "--to-profile",
      paramLabel = "NAME",
      description = "Profile in ~/.aws for the target (default: same as the AWS CLI).")
  private @Nullable String toProfile;

  @Option(
      names = "--from-region",
      paramLabel = "NAME",
      description = "Region of the source (default: from its URL or profile).")
  private @Nullable String fromRegion;

  @Option(
      names = "--to-region",
      paramLabel = "NAME",
      description = "Region of the target (default: from its URL or profile).")
  private @Nullable String toRegion;

  @Option(
      names = "--from-streams",
      paramLabel = "URL",
      description = "Streams API of the source (default: from its URL).")
  private @Nullable String fromStreams;

  @Option(
      names = "--to-streams",
      paramLabel = "URL",
      description = "Streams API of the target (default: from its URL).")
  private @Nullable String toStreams;

  @Option(
      names = "--read-units",
      paramLabel = "N",
      description =
          "Read capacity units per second to use on the source (default: half of its provisioned"
              + " or maximum capacity, if it has one).")
  private @Nullable Long readUnits;

  @Option(
      names = "--leave-out",
      paramLabel = "SETTING",
      split = ",",
      description =
          "Continue although the target is missing these settings: pitr, policy or kinesis.")
  private Set<UncopiedSettings.Essential> leftOut = Set.of();

  private final CommandContext context;
  private final List<CredentialSource> credentials = new ArrayList<>();

  MigrationCommand(CommandContext context) {
    this.context = context;
  }

  abstract void run(Migration migration) throws IOException, InterruptedException, CommandException;

  /// Whether the user has allowed changes to the source in advance.
  boolean isConfirmed() {
    return false;
  }

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    if (table.isEmpty() || from.isEmpty() || to.isEmpty()) {
      throw CommandException.usage(
          "TABLE, --from and --to are required (see evenkeel migrate --help)");
    }
    String target = Objects.requireNonNullElse(toTable, table);
    for (String name : List.of(table, target)) {
      if (!TableSchema.isName(name)) {
        throw ClientCommand.invalidTableName(name);
      }
    }
    if (readUnits != null && readUnits < 1) {
      throw CommandException.usage("--read-units: " + readUnits + " is not a positive number");
    }
    try (ConsoleReporter reporter = new ConsoleReporter(context, isConfirmed());
        DefaultProxy _ = new DefaultProxy(context.variables())) {
      run(
          new Migration(
              new RemoteTable(
                  connect(
                      url("--from", from),
                      fromStreams == null ? null : url("--from-streams", fromStreams),
                      fromProfile,
                      fromRegion,
                      reporter),
                  table),
              new RemoteTable(
                  connect(
                      url("--to", to),
                      toStreams == null ? null : url("--to-streams", toStreams),
                      toProfile,
                      toRegion,
                      reporter),
                  target),
              Objects.requireNonNullElse(readUnits, 0L),
              leftOut,
              reporter));
      return ExitCodes.OK;
    } catch (MigrationException e) {
      int status =
          e.hasCode(ClientException.UNREACHABLE) ? ExitCodes.UNREACHABLE : ExitCodes.FAILURE;
      throw CommandException.withExitCode(
          e.isNotFound() ? ExitCodes.NOT_FOUND : status, String.valueOf(e.getMessage()));
    } catch (FileSystemException e) {
      throw CommandException.failure("cannot access " + e.getMessage());
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    } finally {
      credentials.forEach(CredentialSource::close);
    }
  }

  private static URI url(String option, String text) throws CommandException {
    URI url = Target.endpoint(text);
    if (url == null) {
      throw CommandException.usage(
          option
              + ": '"
              + text
              + "' is not a URL such as https://dynamodb.eu-west-1.amazonaws.com");
    }
    return url;
  }

  private Endpoint connect(
      URI url,
      @Nullable URI streams,
      @Nullable String profile,
      @Nullable String requestedRegion,
      Reporter reporter)
      throws IOException {
    Map<String, String> variables = context.variables();
    Map<String, String> settings =
        Profile.settings(
            variables,
            profile != null ? profile : variables.getOrDefault("AWS_PROFILE", "default"));
    String awsRegion = Target.awsRegion(url);
    String region =
        nonEmpty(
                requestedRegion,
                awsRegion,
                profile == null ? null : settings.get("region"),
                variables.get("AWS_REGION"),
                variables.get("AWS_DEFAULT_REGION"),
                settings.get("region"),
                "local")
            .getFirst();
    List<Path> authorities =
        nonEmpty(variables.get("AWS_CA_BUNDLE"), settings.get("ca_bundle")).stream()
            .map(Path::of)
            .toList();
    CredentialSource source =
        new CredentialSource(
            variables,
            name -> Profile.settings(variables, name),
            profile,
            new CredentialSource.Server(url, region, awsRegion != null, authorities));
    credentials.add(source);
    Trust trust = Trust.withPublic(Map.of(), authorities.toArray(Path[]::new));
    return new Endpoint(new Target(url, region, null, trust), streams, source, reporter);
  }

  private static List<String> nonEmpty(@Nullable String... values) {
    return Arrays.stream(values).filter(value -> value != null && !value.isEmpty()).toList();
  }
}
