package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.Responses.isTrue;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.template.Project;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Creates the tables, items and triggers of `--init`.
public final class InitialTables {
  private static final int TABLES_AT_ONCE = 16;

  /// Sends a request to the server. Blocks. Thread-safe.
  @FunctionalInterface
  public interface Server {
    /// @param operation has the prefix `Lambda.` if it belongs to that API
    Map<String, AttributeValue> call(String operation, AttributeValue request)
        throws ClientException, InterruptedException;
  }

  private InitialTables() {}

  /// Returns once all tables are active and filled, with the project that defines them.
  ///
  /// @param options its consumers are called on any thread
  /// @param isDurable whether the server keeps its tables after a restart
  /// @throws SyntaxException with a reason that names the file and, if possible, the line
  public static Project load(
      List<Path> paths, Project.Options options, Server server, boolean isDurable)
      throws SyntaxException, InterruptedException {
    Project project = ProjectFiles.read(paths, options);
    if (project.tables().isEmpty()) {
      project.warn(paths.getFirst(), "found no table");
    }
    project
        .unusedValues()
        .forEach(name ->
            options.warnings().accept("no table or trigger uses " + name + " of --init-values"));
    try (ExecutorService threads =
        Executors.newFixedThreadPool(TABLES_AT_ONCE, Thread.ofVirtual().factory())) {
      List<Future<String>> loads = new ArrayList<>();
      for (Project.Table table : project.tables()) {
        loads.add(
            threads.submit(() ->
                new InitialTable(table, project.items())
                    .load(server, isDurable, options.warnings())));
      }
      for (Future<String> load : loads) {
        options.notes().accept(load.get());
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SyntaxException error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
    for (Project.Trigger trigger : project.triggers()) {
      create(trigger, server, options);
    }
    for (Project.Destination destination : project.destinations()) {
      enable(destination, server, options);
    }
    return project;
  }

  /// A project must also start without its data stream, so a failed enabling is only a warning.
  private static void enable(
      Project.Destination destination, Server server, Project.Options options)
      throws InterruptedException {
    String name = "the Kinesis destination of table " + destination.table();
    DestinationSetup setup = new DestinationSetup(destination.table(), destination.specification());
    try {
      if (setup.exists(server)) {
        options.notes().accept(name + " already exists, and is left alone");
        return;
      }
      String problem = setup.enable(server);
      if (problem.isEmpty()) {
        options.notes().accept("enabled " + name);
      } else {
        options.warnings().accept(name + " is " + problem);
      }
    } catch (ClientException e) {
      options.warnings().accept("left out " + name + ": " + e.reason());
    }
  }

  /// A project must also start without its queue, so a rejected failure destination is left out.
  private static void createMapping(
      Map<String, AttributeValue> request, Server server, Consumer<String> warnings)
      throws ClientException, InterruptedException {
    try {
      server.call("Lambda.CreateEventSourceMapping", M.of(request));
    } catch (ClientException e) {
      Map<String, AttributeValue> rest = new HashMap<>(request);
      if (rest.remove("DestinationConfig") == null) {
        throw e;
      }
      server.call("Lambda.CreateEventSourceMapping", M.of(rest));
      warnings.accept(e.reason());
    }
  }

  private static void create(Project.Trigger trigger, Server server, Project.Options options)
      throws SyntaxException, InterruptedException {
    String name = "the trigger from table " + trigger.table() + " to " + trigger.function();
    try {
      Map<String, AttributeValue> table = InitialTable.describe(trigger.table(), server);
      if (!isTrue(members(table.get("StreamSpecification")).get("StreamEnabled"))) {
        options
            .warnings()
            .accept(
                "left out "
                    + name
                    + ", because the table "
                    + (table.isEmpty() ? "does not exist" : "has no stream"));
        return;
      }
      Map<String, AttributeValue> request = new HashMap<>(trigger.options());
      request.put("FunctionName", new S(trigger.function()));
      request.put("EventSourceArn", new S(text(table.get("LatestStreamArn"))));
      createMapping(
          request,
          server,
          reason ->
              options
                  .warnings()
                  .accept("left out the DestinationConfig of " + name + ": " + reason));
      options.notes().accept("created " + name);
    } catch (ClientException e) {
      if (!e.code().equals("ResourceConflictException")) {
        throw ProjectFiles.problem(trigger.file(), name + ": " + e.reason());
      }
      options.notes().accept(name + " already exists, and is left alone");
    }
  }
}
