package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.TableSchema;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/// Base class for commands that call the server's API. Creates the client and converts failures to
/// user-facing errors.
abstract class TableTask implements Callable<Integer> {
  /// Long enough to ride out throttling, but short enough for interactive use.
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @Mixin private ServerOptions server = new ServerOptions();

  private final Surroundings surroundings;

  TableTask(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /// @return the exit status
  abstract int run(DynamoClient client)
      throws CallFailure, TextFault, Refusal, InterruptedException;

  /// Returns the table that the command acts on, or null if there is none.
  @Nullable String table() {
    return null;
  }

  Duration patience() {
    return PATIENCE;
  }

  final Surroundings surroundings() {
    return surroundings;
  }

  /// Prints a line to standard output in UTF-8, regardless of the platform's default encoding.
  final void print(String line) {
    surroundings.out().writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public final Integer call() throws Refusal, InterruptedException {
    String table = table();
    if (table != null && !TableSchema.isName(table) && !table.startsWith("arn:")) {
      throw Refusal.misuse("invalid table name '" + table + "'");
    }
    DynamoClient client = server.client(surroundings.variables(), patience());
    try {
      return run(client);
    } catch (CallFailure failure) {
      throw refusal(client, table, failure);
    } catch (TextFault fault) {
      throw Refusal.misuse(fault.reason());
    } finally {
      surroundings.out().flush();
    }
  }

  private static Refusal refusal(DynamoClient client, @Nullable String table, CallFailure failure)
      throws InterruptedException {
    if (failure.code().equals(CallFailure.UNREACHED)) {
      boolean isHere = client.target().endpoint().toString().equals(RunningNode.DEFAULT);
      return Refusal.with(
          ExitCodes.UNREACHED, failure.reason() + (isHere ? "; run 'evenkeel start' to start one" : ""));
    }
    if (failure.isNotFound() && table != null) {
      return Refusal.with(ExitCodes.NOT_FOUND, missing(client, table));
    }
    if (failure.code().equals("UnknownOperationException")) {
      return Refusal.because(
          client.target().endpoint() + " does not support this operation; check that it runs this version of Evenkeel");
    }
    boolean isOfRegion = failure.reason().contains("scoped to a valid region");
    return Refusal.because(
        failure.reason().strip() + (isOfRegion ? " Pass the server's region with --region." : ""));
  }

  private static String missing(DynamoClient client, String table) throws InterruptedException {
    String message = "table '" + table + "' not found";
    try {
      List<String> names = names(client);
      if (names.isEmpty()) {
        return message + "; no tables exist yet (see 'evenkeel create --help')";
      }
      String near = Nearest.to(table, names);
      return message
          + (near == null ? "; run 'evenkeel tables' to list tables" : "; did you mean '" + near + "'?");
    } catch (CallFailure _) {
      // The user may lack permission to list tables, so omit the hint.
      return message;
    }
  }

  static Refusal noIndex(TableShape table, String index) {
    String near = Nearest.to(index, table.indexes().keySet());
    return Refusal.with(
        ExitCodes.NOT_FOUND,
        table.name()
            + " has no index '"
            + index
            + "'"
            + (near == null ? "" : "; did you mean '" + near + "'?"));
  }

  /// Returns the names of all tables.
  static List<String> names(DynamoClient client) throws CallFailure, InterruptedException {
    List<String> names = new ArrayList<>();
    Map<String, AttributeValue> request = Map.of();
    while (true) {
      Map<String, AttributeValue> answer = client.call("ListTables", request);
      for (AttributeValue name : Answers.elements(answer.get("TableNames"))) {
        names.add(Answers.text(name));
      }
      AttributeValue last = answer.get("LastEvaluatedTableName");
      if (last == null) {
        return names;
      }
      request = Map.of("ExclusiveStartTableName", last);
    }
  }
}
