package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Suggestions;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/// Base class for commands that call the server's API. Creates the client and converts failures to
/// user-facing errors.
public abstract class ClientCommand implements Callable<Integer> {
  /// Long enough to ride out throttling, but short enough for interactive use.
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

  @Mixin private ServerOptions server = new ServerOptions();

  private final CommandContext context;

  protected ClientCommand(CommandContext context) {
    this.context = context;
  }

  /// @return the exit status
  protected abstract int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException;

  /// Returns the table that the command acts on, or null if there is none.
  protected @Nullable String table() {
    return null;
  }

  protected Duration retryTimeout() {
    return RETRY_TIMEOUT;
  }

  /// Whether `--endpoint` is on the command line.
  protected final boolean hasEndpointOption() {
    return server.hasEndpoint();
  }

  public final CommandContext context() {
    return context;
  }

  /// Prints a line to standard output in UTF-8, regardless of the platform's default encoding.
  public final void print(String line) {
    context.out().writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /// Runs the command if its arguments need no server, and therefore no credentials.
  ///
  /// @return the exit status, or nothing if [#run] must be called
  protected OptionalInt runWithoutServer() throws CommandException {
    return OptionalInt.empty();
  }

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    String table = table();
    if (table != null && !TableSchema.isName(table) && !table.startsWith("arn:")) {
      throw invalidTableName(table);
    }
    OptionalInt status = runWithoutServer();
    if (status.isPresent()) {
      context.out().flush();
      return status.getAsInt();
    }
    DynamoClient client = new DynamoClient(server.target(context.variables()), retryTimeout());
    try {
      return run(client);
    } catch (ClientException failure) {
      throw toCommandException(client, table, failure);
    } catch (SyntaxException error) {
      throw CommandException.usage(error.reason());
    } finally {
      context.out().flush();
    }
  }

  private static CommandException toCommandException(
      DynamoClient client, @Nullable String table, ClientException failure)
      throws InterruptedException {
    if (failure.code().equals(ClientException.UNREACHABLE)) {
      boolean isDefaultEndpoint =
          client.target().endpoint().toString().equals(ServerOptions.DEFAULT);
      return CommandException.withExitCode(
          ExitCodes.UNREACHABLE,
          failure.reason() + (isDefaultEndpoint ? "; run 'evenkeel start' to start one" : ""));
    }
    if (failure.isNotFound() && table != null) {
      return CommandException.withExitCode(
          ExitCodes.NOT_FOUND, tableNotFoundMessage(client, table));
    }
    if (failure.code().equals("UnknownOperationException")) {
      return CommandException.failure(
          client.target().endpoint()
              + " does not support this operation; check that it runs this version of Evenkeel");
    }
    boolean isWrongRegion = failure.reason().contains("scoped to a valid region");
    return CommandException.failure(
        failure.reason().strip()
            + (isWrongRegion ? " Pass the server's region with --region." : ""));
  }

  private static String tableNotFoundMessage(DynamoClient client, String table)
      throws InterruptedException {
    String message = "table '" + table + "' not found";
    try {
      List<String> names = listTables(client);
      if (names.isEmpty()) {
        return message + "; no tables exist yet (see 'evenkeel create --help')";
      }
      String suggestion = Suggestions.closest(table, names);
      return message
          + (suggestion == null
              ? "; run 'evenkeel tables' to list tables"
              : "; did you mean '" + suggestion + "'?");
    } catch (ClientException _) {
      // The user may lack permission to list tables, so omit the hint.
      return message;
    }
  }

  public static CommandException invalidTableName(@Nullable String table) {
    return CommandException.usage(
        "invalid table name '"
            + table
            + "'; use 3 to 255 characters from a-z, A-Z, 0-9, '_', '-' and '.'");
  }

  public static CommandException indexNotFound(TableShape table, String index) {
    String suggestion = Suggestions.closest(index, table.indexes().keySet());
    return CommandException.withExitCode(
        ExitCodes.NOT_FOUND,
        table.name()
            + " has no index '"
            + index
            + "'"
            + (suggestion == null ? "" : "; did you mean '" + suggestion + "'?"));
  }

  /// Returns the names of all tables.
  public static List<String> listTables(DynamoClient client)
      throws ClientException, InterruptedException {
    List<String> names = new ArrayList<>();
    Map<String, AttributeValue> request = Map.of();
    while (true) {
      Map<String, AttributeValue> response = client.call("ListTables", request);
      for (AttributeValue name : Responses.elements(response.get("TableNames"))) {
        names.add(Responses.text(name));
      }
      AttributeValue last = response.get("LastEvaluatedTableName");
      if (last == null) {
        return names;
      }
      request = Map.of("ExclusiveStartTableName", last);
    }
  }
}
